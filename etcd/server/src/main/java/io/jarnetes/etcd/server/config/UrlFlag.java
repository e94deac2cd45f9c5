package io.jarnetes.etcd.server.config;

import io.jarnetes.etcd.server.net.Sockets;
import io.jarnetes.net.Urls;
import io.netty.util.NetUtil;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Parses flags that hold URLs, separated by commas, with upstream's checks and error texts. */
public final class UrlFlag {
    private UrlFlag() {}

    /**
     * @throws IllegalArgumentException with upstream's text if one isn't a valid URL of a member
     */
    public static void check(String words) {
        if (!words.isEmpty()) {
            for (String word : words.split(",", -1)) {
                url(word);
            }
        }
    }

    /**
     * The URLs.
     *
     * @throws IllegalArgumentException like {@link #check}
     */
    public static List<URI> urls(String words) {
        List<URI> urls = new ArrayList<>();
        if (!words.isEmpty()) {
            for (String word : words.split(",", -1)) {
                urls.add(url(word));
            }
        }
        return urls;
    }

    static URI url(String word) {
        URI url = Urls.ofMember(word);
        String scheme = String.valueOf(url.getScheme());
        if (scheme.equals("unix") || scheme.equals("unixs")) {
            return url;
        }
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw new IllegalArgumentException(
                    "URL scheme must be http, https, unix, or unixs: " + word.strip());
        }
        if (!Urls.isPeerUrl(scheme + "://" + url.getRawAuthority())) {
            throw new IllegalArgumentException(
                    "URL address does not have the form \"host:port\": " + word.strip());
        }
        if (url.getRawPath() != null && !url.getRawPath().isEmpty()) {
            throw new IllegalArgumentException("URL must not contain a path: " + word.strip());
        }
        return url;
    }

    /**
     * @throws BootException if a URL has a host name instead of an address, because a name may
     *     belong to another machine
     */
    public static void requireAddresses(List<URI> urls) {
        for (URI url : urls) {
            if (Sockets.isUnix(url)) {
                continue;
            }
            String host = Urls.host(url);
            if (!host.equals("localhost")
                    && NetUtil.createByteArrayFromIpAddressString(host) == null) {
                throw new BootException("expected IP in URL for binding (" + url + ")");
            }
        }
    }

    /**
     * @throws BootException if an advertised URL names no host
     */
    public static List<URI> requireHosts(String flag, List<URI> urls) {
        for (URI url : urls) {
            if (String.valueOf(url.getRawAuthority()).startsWith(":")) {
                String all = urls.stream().map(URI::toString).collect(Collectors.joining(","));
                throw new BootException(
                        "--%s \"%s\" must be \"host:port\" (unexpected empty host (%s))"
                                .formatted(flag, all, url));
            }
        }
        return urls;
    }
}

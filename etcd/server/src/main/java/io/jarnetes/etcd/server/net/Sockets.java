package io.jarnetes.etcd.server.net;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.net.Urls;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/** Turns URLs into TCP addresses or Unix domain sockets. */
public final class Sockets {
    private Sockets() {}

    /** Whether a URL names a socket in the file system. */
    public static boolean isUnix(URI url) {
        return String.valueOf(url.getScheme()).startsWith("unix");
    }

    /** Whether connections to a URL use TLS. */
    public static boolean isSecure(URI url) {
        return List.of("https", "unixs").contains(url.getScheme());
    }

    /**
     * The address to listen on: an IP address, or a socket file. Replaces a file that a killed
     * member has left behind.
     *
     * @throws IOException if the file can't be replaced
     */
    public static SocketAddress listenAddress(EventLoopGroup loops, URI url) throws IOException {
        if (!isUnix(url)) {
            return address(url);
        }
        Path path = path(url);
        if (Files.exists(path) && Files.readAttributes(path, BasicFileAttributes.class).isOther()) {
            Files.delete(path);
        }
        return NettyTransport.unixAddress(loops, path);
    }

    /**
     * The file of a Unix domain socket. Like in upstream, {@code unix://a:1} is the file {@code
     * a:1} in the current directory.
     */
    public static Path path(URI url) {
        return Urls.socketFile(fileName(url));
    }

    private static String fileName(URI url) {
        String authority = url.getRawAuthority() == null ? "" : url.getRawAuthority();
        return authority + url.getPath();
    }

    /**
     * A peer's URL in a form to which a request's path can be added: the whole name of a socket
     * file becomes the authority.
     */
    public static URI base(URI url) {
        if (!isUnix(url) || url.isOpaque() || url.getRawPath().isEmpty()) {
            return url;
        }
        String file = URLEncoder.encode(fileName(url), StandardCharsets.UTF_8);
        return URI.create(url.getScheme() + "://" + file.replace("+", "%20"));
    }

    /** How logs name the address of a listen URL. */
    public static String text(URI url) {
        return isUnix(url) ? fileName(url) : url.getAuthority();
    }

    /** The address of a listen URL. Like upstream, allows IP addresses and localhost. */
    public static InetSocketAddress address(URI url) {
        int given = Urls.port(url);
        int port = given >= 0 ? given : "https".equals(url.getScheme()) ? 443 : 80;
        return new InetSocketAddress(Urls.host(url), port);
    }
}

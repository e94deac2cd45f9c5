package io.jarnetes.etcd.client;

import io.jarnetes.etcd.rpc.wire.Target;
import io.jarnetes.net.Urls;
import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to reach a cluster.
 *
 * @param endpoints client URLs of the members, with http, https, unix or unixs; at least one
 * @param tls trust and client certificate, needed for {@code https://} endpoints; see {@link
 *     ClientTls}
 * @param requestTimeout the deadline of a unary call
 * @param keepAlive after this much silence a member with open calls is pinged
 */
public record EtcdClientConfig(
        List<URI> endpoints,
        @Nullable SslContext tls,
        Duration requestTimeout,
        Duration keepAlive) {

    public EtcdClientConfig {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no etcd endpoint was given: name at least one URL");
        }
        for (URI endpoint : endpoints) {
            checkEndpoint(endpoint, tls);
        }
        if (!keepAlive.isPositive()) {
            throw new IllegalArgumentException("keepAlive is " + keepAlive + ", must be positive");
        }
    }

    /** 10 s for each call, and a ping after 30 s of silence. */
    public static EtcdClientConfig of(List<URI> endpoints, @Nullable SslContext tls) {
        return new EtcdClientConfig(endpoints, tls, Duration.ofSeconds(10), Duration.ofSeconds(30));
    }

    /**
     * The URL of an endpoint in any form that Go's client takes, such as {@code HOST:PORT}.
     *
     * @param tlsGiven whether a flag about TLS was given, which decides where the form doesn't
     */
    public static URI url(String endpoint, boolean tlsGiven) {
        Target target = Target.parse(endpoint);
        String scheme = (target.unix() ? "unix" : "http") + (target.isSecure(tlsGiven) ? "s" : "");
        if (target.unix()) {
            return URI.create(
                    scheme + "://" + Urls.socketFile(target.address()).toUri().getRawPath());
        }
        return Urls.ofMember(
                target.address().contains("://") ? endpoint : scheme + "://" + target.address());
    }

    public EtcdClientConfig withRequestTimeout(Duration timeout) {
        return new EtcdClientConfig(endpoints, tls, timeout, keepAlive);
    }

    private static void checkEndpoint(URI endpoint, @Nullable SslContext tls) {
        if (endpoint.isOpaque()) {
            throw new IllegalArgumentException(
                    "endpoint " + endpoint + " has no host: write it as http://HOST:PORT");
        }
        switch (String.valueOf(endpoint.getScheme())) {
            case "http", "unix" -> {}
            case "https", "unixs" -> {
                if (tls == null) {
                    throw new IllegalArgumentException(
                            "endpoint " + endpoint + " needs TLS, but no TLS context was given");
                }
            }
            default ->
                    throw new IllegalArgumentException(
                            "endpoint "
                                    + endpoint
                                    + " has an unknown scheme: use http, https, unix or unixs");
        }
    }
}

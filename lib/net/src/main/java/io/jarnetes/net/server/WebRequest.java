package io.jarnetes.net.server;

import io.jarnetes.net.HeaderRules;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;

/**
 * A request that a server has received, with its whole body.
 *
 * @param target path and query, as they were sent
 * @param headers in the order in which they came, with a char for each byte
 * @param certificates the client's chain, leaf first, as the server's TLS has accepted it
 */
public record WebRequest(
        String method,
        String target,
        List<Map.Entry<String, String>> headers,
        byte[] body,
        List<X509Certificate> certificates) {

    public WebRequest(
            String method, String target, List<Map.Entry<String, String>> headers, byte[] body) {
        this(method, target, headers, body, List.of());
    }

    /** Decoded, without the query. It may contain {@code ..}. */
    public String path() {
        return new QueryStringDecoder(target).path();
    }

    /** The first header with this name; empty if there is none. */
    public String header(String name) {
        return HeaderRules.first(headers, name);
    }
}

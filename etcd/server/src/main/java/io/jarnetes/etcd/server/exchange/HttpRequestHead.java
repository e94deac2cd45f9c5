package io.jarnetes.etcd.server.exchange;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request.
 *
 * @param rawQuery the text after the question mark, not decoded
 * @param query decoded, every value of every name in order
 * @param headers by name in lower case
 * @param session of TLS; null for plain connections
 */
public record HttpRequestHead(
        String method,
        String path,
        String rawQuery,
        Map<String, List<String>> query,
        Map<String, String> headers,
        @Nullable SSLSession session) {

    public static HttpRequestHead of(HttpRequest request, ChannelPipeline pipeline) {
        QueryStringDecoder uri = new QueryStringDecoder(request.uri());
        Map<String, String> headers = new HashMap<>();
        request.headers()
                .forEach(header ->
                        headers.putIfAbsent(
                                header.getKey().toLowerCase(Locale.ROOT), header.getValue()));
        SslHandler tls = pipeline.get(SslHandler.class);
        return new HttpRequestHead(
                request.method().name(),
                uri.path(),
                uri.rawQuery(),
                uri.parameters(),
                headers,
                tls == null ? null : tls.engine().getSession());
    }

    /** The same with another method and other headers. */
    public HttpRequestHead with(String otherMethod, Map<String, String> otherHeaders) {
        return new HttpRequestHead(otherMethod, path, rawQuery, query, otherHeaders, session);
    }

    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    public boolean has(String name) {
        return query.containsKey(name);
    }

    /** The first value, or empty. */
    public String first(String name) {
        List<String> values = query.getOrDefault(name, List.of());
        return values.isEmpty() ? "" : values.getFirst();
    }

    public List<String> all(String name) {
        return new ArrayList<>(query.getOrDefault(name, List.of()));
    }
}

package io.jarnetes.etcd.server.exchange;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.text.GoQuery;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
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

    private static final int OBJECT_BYTES = 128;
    private static final Pattern ORIGIN = Pattern.compile("^https?://[^/?]*");

    /**
     * @param target the path and the query, or a whole URL
     * @throws IllegalArgumentException if the path has an invalid escape
     */
    public static HttpRequestHead of(
            String method,
            String target,
            Iterable<Map.Entry<String, String>> fields,
            ChannelPipeline pipeline) {
        QueryStringDecoder uri = new QueryStringDecoder(ORIGIN.matcher(target).replaceFirst(""));
        Map<String, String> headers = new HashMap<>();
        fields.forEach(header ->
                headers.putIfAbsent(header.getKey().toLowerCase(Locale.ROOT), header.getValue()));
        SslHandler tls = pipeline.get(SslHandler.class);
        return new HttpRequestHead(
                method,
                uri.path(),
                uri.rawQuery(),
                GoQuery.parse(uri.rawQuery(), ISO_8859_1).values(),
                headers,
                tls == null ? null : tls.engine().getSession());
    }

    /** An estimate of its memory. */
    public long bytes() {
        long bytes = method.length() + path.length() + 2L * rawQuery.length();
        for (List<String> values : query.values()) {
            bytes += (long) OBJECT_BYTES * values.size();
        }
        for (Map.Entry<String, String> header : headers.entrySet()) {
            bytes += OBJECT_BYTES + header.getKey().length() + header.getValue().length();
        }
        return bytes;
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

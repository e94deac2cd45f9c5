package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.exchange.Reply;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** An HTTP response. */
public record HttpAnswer(int status, String contentType, byte[] body, Map<String, String> headers) {

    static final String TEXT = "text/plain; charset=utf-8";
    static final String JSON = "application/json";

    public static HttpAnswer text(int status, String body) {
        return of(status, TEXT, body);
    }

    public static HttpAnswer json(int status, String body) {
        return of(status, JSON, body);
    }

    void write(Reply reply) {
        Map<String, String> all = new HashMap<>(headers);
        if (!contentType.isEmpty()) {
            all.putIfAbsent("Content-Type", contentType);
        }
        reply.whole(status, all, body);
    }

    /** A response with status 200 and an empty body. */
    static HttpAnswer empty() {
        return of(200, "", "");
    }

    public static HttpAnswer of(int status, String contentType, String body) {
        return new HttpAnswer(status, contentType, body.getBytes(StandardCharsets.UTF_8), Map.of());
    }
}

package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.text.JsonQuote;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A complete response. */
record V2Answer(int status, Map<String, String> headers, String body) {

    static V2Answer json(int status, String body) {
        return new V2Answer(status, Map.of("Content-Type", "application/json"), body);
    }

    static V2Answer text(int status, String body) {
        return new V2Answer(status, Map.of("Content-Type", "text/plain; charset=utf-8"), body);
    }

    /** {@code {"message":"…"}}, the form of refusals that aren't about keys. */
    static V2Answer message(int status, String text) {
        StringBuilder json = new StringBuilder();
        JsonQuote.append(json.append("{\"message\":"), text);
        return json(status, json.append('}').toString());
    }

    V2Answer with(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(headers);
        all.putAll(more);
        return new V2Answer(status, all, body);
    }

    void write(Reply reply) {
        reply.whole(status, headers, body.getBytes(StandardCharsets.UTF_8));
    }

    /** Whether the request has one of these methods; if not, answers it with an error. */
    static boolean allows(HttpRequestHead request, Reply reply, String... methods) {
        if (List.of(methods).contains(request.method())) {
            return true;
        }
        text(405, "Method Not Allowed\n")
                .with(
                        Map.of(
                                "Allow",
                                String.join(",", methods),
                                "X-Content-Type-Options",
                                "nosniff"))
                .write(reply);
        return false;
    }
}

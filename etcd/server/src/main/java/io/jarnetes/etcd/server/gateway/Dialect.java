package io.jarnetes.etcd.server.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Status;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.text.JsonQuote;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Map;
import java.util.Objects;

/** The two major versions of grpc-gateway, which write errors differently. */
public enum Dialect {
    /** In the releases of etcd up to 3.5. */
    V1,
    V2;

    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");
    private static final Map<String, String> TEXT =
            Map.of(
                    "Content-Type",
                    "text/plain; charset=utf-8",
                    "X-Content-Type-Options",
                    "nosniff");

    /** Whether a single response has no spaces, like the lines of a stream. */
    boolean isCompact() {
        return this == V1;
    }

    void notFound(Reply reply) {
        noRoute(reply, 404, Status.NOT_FOUND.withDescription("Not Found"));
    }

    void wrongMethod(Reply reply) {
        noRoute(reply, 405, Status.UNIMPLEMENTED.withDescription("Method Not Allowed"));
    }

    private void noRoute(Reply reply, int statusOfV1, Status status) {
        if (this == V1) {
            reply.whole(statusOfV1, TEXT, (text(status) + "\n").getBytes(UTF_8));
        } else {
            fail(reply, status);
        }
    }

    /** Answers a call that has a single response. */
    void fail(Reply reply, Status status) {
        int code = status.getCode().value();
        String json =
                this == V1
                        ? "{\"error\":"
                                + quoted(status)
                                + ",\"message\":"
                                + quoted(status)
                                + ",\"code\":"
                                + code
                                + "}"
                        : JsonResponses.error(code, text(status), false);
        reply.whole(httpStatus(status), headers(status), json.getBytes(UTF_8));
    }

    /** The last line of a stream that has failed. */
    byte[] errorLine(Status status) {
        int code = status.getCode().value();
        int http = httpStatus(status);
        String json =
                this == V1
                        ? "{\"grpc_code\":%s,\"http_code\":%s,\"message\":%s,\"http_status\":\"%s\"}"
                                .formatted(
                                        code,
                                        http,
                                        quoted(status),
                                        HttpResponseStatus.valueOf(http).reasonPhrase())
                        : JsonResponses.error(code, text(status), true);
        return ("{\"error\":" + json + (this == V1 ? "}" : "}\n")).getBytes(UTF_8);
    }

    int httpStatus(Status failure) {
        return this == V1 && failure.getCode() == Status.Code.CANCELLED
                ? 408
                : HttpStatuses.of(failure.getCode());
    }

    Map<String, String> headers(Status failure) {
        return this == V2 && failure.getCode() == Status.Code.UNAUTHENTICATED
                ? Map.of("Content-Type", "application/json", "WWW-Authenticate", text(failure))
                : JSON;
    }

    private static String quoted(Status status) {
        StringBuilder quoted = new StringBuilder();
        JsonQuote.append(quoted, text(status));
        return quoted.toString();
    }

    private static String text(Status status) {
        return Objects.requireNonNullElse(status.getDescription(), "");
    }
}

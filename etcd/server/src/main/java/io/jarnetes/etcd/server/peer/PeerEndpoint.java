package io.jarnetes.etcd.server.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaders;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * The handler of one of the small requests on the peer port ({@code /members}, {@code /version},
 * {@code /leases} and paths below it, {@code /members/promote/ID}, {@code /downgrade/enabled},
 * {@code /members/hashkv}). Called on an event loop, so work that takes time must run elsewhere.
 */
@FunctionalInterface
public interface PeerEndpoint {
    /** Answers a request; a failed stage becomes status 500. */
    CompletionStage<Response> handle(Request request);

    /**
     * A request.
     *
     * @param path without the query
     */
    record Request(String method, String path, HttpHeaders headers, byte[] body) {}

    /** A response. The transport adds the cluster's id to the headers. */
    record Response(int status, String contentType, Map<String, String> headers, byte[] body) {
        /** A refusal, as Go's {@code http.Error} writes it. */
        public static Response error(int status, String text) {
            return of(status, "text/plain; charset=utf-8", (text + "\n").getBytes(UTF_8));
        }

        /** The refusal of any other method than this one. */
        public static Response allowOnly(String method) {
            Response error = error(405, "Method Not Allowed");
            return new Response(
                    error.status, error.contentType, Map.of("Allow", method), error.body);
        }

        /** A response without additional headers. */
        public static Response of(int status, String contentType, byte[] body) {
            return new Response(status, contentType, Map.of(), body);
        }
    }
}

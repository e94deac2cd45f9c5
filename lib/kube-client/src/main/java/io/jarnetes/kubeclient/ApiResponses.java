package io.jarnetes.kubeclient;

import io.jarnetes.kubeclient.http.ClientResponse;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.Excerpt;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.node.ObjectNode;

/**
 * Waits for responses and reads them. A request that has failed becomes an {@link ApiException}.
 */
final class ApiResponses {
    /**
     * The API server's errors about one object have about 1 MiB at most, and a Status has them
     * twice.
     */
    static final int MAX_FAILURE_BYTES = 4 << 20;

    /** A token becomes at most 64 bytes of a tree, which may take an eighth of the heap. */
    private static final long MAX_TOKENS = Runtime.getRuntime().maxMemory() / 8 / 64;

    private ApiResponses() {}

    static <T> T await(CompletableFuture<T> future, String what, Duration limit) {
        try {
            return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            future.cancel(true);
            Thread.currentThread().interrupt();
            throw new StoppedException();
        } catch (TimeoutException e) {
            future.cancel(true);
            throw ApiException.unreachable(what, timedOut(limit));
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw ApiException.unreachable(what, cause == null ? e : cause);
        } catch (CancellationException e) {
            throw ApiException.unreachable(what, e);
        }
    }

    /** Flow control answers with plain text, and has its delay only in the header. */
    static ApiException failure(int code, int retryAfterSeconds, byte[] body) {
        ObjectNode status;
        try {
            status = tree(body);
        } catch (IllegalArgumentException e) {
            int length = Math.min(body.length, MAX_FAILURE_BYTES);
            status =
                    Json.of("message", new String(body, 0, length, StandardCharsets.UTF_8).strip());
        }
        if (status.has("message")) {
            status.put("message", Excerpt.of(Trees.text(status, "message")));
        }
        if (retryAfterSeconds > 0 && !status.has("details")) {
            status.set("details", Json.of("retryAfterSeconds", retryAfterSeconds));
        }
        return ApiException.of(code, status);
    }

    static IOException timedOut(Duration limit) {
        return new IOException("no response within " + limit.toMillis() + " ms");
    }

    static byte[] body(ClientResponse response) {
        if (!response.successful()) {
            throw failure(response.code(), response.retryAfterSeconds(), response.body());
        }
        return response.body();
    }

    static ObjectNode parse(String what, byte[] response) {
        try {
            return tree(response);
        } catch (IllegalArgumentException e) {
            throw ApiException.unreachable(what + ": invalid response", e);
        }
    }

    /**
     * @throws IllegalArgumentException if it isn't an object, or its tree would be too large
     */
    private static ObjectNode tree(byte[] json) {
        if (json.length > MAX_TOKENS) {
            try (JsonParser parser = Json.parser(json)) {
                for (long tokens = 1; parser.nextToken() != null; tokens++) {
                    if (tokens > MAX_TOKENS) {
                        throw new IllegalArgumentException(
                                "it has more values than the heap allows");
                    }
                }
            } catch (JacksonException e) {
                throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
            }
        }
        return Json.parse(json);
    }
}

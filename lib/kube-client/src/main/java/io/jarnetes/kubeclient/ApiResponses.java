package io.jarnetes.kubeclient;

import io.jarnetes.kubeclient.http.ClientResponse;
import io.jarnetes.kubemodel.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Waits for responses and reads them. A request that has failed becomes an {@link ApiException}.
 */
final class ApiResponses {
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
            status = Json.parse(body);
        } catch (IllegalArgumentException e) {
            status = Json.of("message", new String(body, StandardCharsets.UTF_8).strip());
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
            return Json.parse(response);
        } catch (IllegalArgumentException e) {
            throw ApiException.unreachable(what + ": invalid response", e);
        }
    }
}

package io.jarnetes.kubeclient;

import io.jarnetes.kubeclient.http.ClientRequest;
import io.jarnetes.kubeclient.http.ClientResponse;
import io.jarnetes.kubeclient.http.LostRequestException;
import io.jarnetes.kubeclient.http.Transport;
import io.jarnetes.net.client.RetryAfter;
import java.time.Duration;
import java.util.function.IntConsumer;

/**
 * Sends one request, and repeats it where client-go does: when the server asks for that, when it
 * hasn't processed the request, and when a GET has lost its connection.
 */
final class Repeats {
    private final int most;
    private final Duration limit;
    private final long startNanos = System.nanoTime();
    private int count;

    /**
     * @param most how often the request may be repeated
     * @param limit for all attempts and pauses together
     */
    Repeats(int most, Duration limit) {
        this.most = most;
        this.limit = limit;
    }

    /**
     * Returns the last response.
     *
     * @param repeated is told the status of each attempt that is repeated; 0 if it got none
     */
    ClientResponse send(Transport http, ClientRequest request, IntConsumer repeated) {
        String what = request.method() + " " + request.path();
        while (true) {
            try {
                ClientResponse response =
                        ApiResponses.await(http.send(request), what, count == 0 ? limit : left());
                int seconds = response.retryAfterSeconds();
                if (!RetryAfter.asked(response.code(), seconds) || !pause(seconds)) {
                    return response;
                }
                repeated.accept(response.code());
            } catch (ApiException e) {
                boolean harmless =
                        e.getCause() instanceof LostRequestException lost
                                && (lost.unprocessed() || request.method().equals("GET"));
                // Usually only an old connection was at fault, so the first repeat doesn't wait.
                if (!harmless || !pause(count == 0 ? 0 : 1)) {
                    throw e;
                }
                repeated.accept(e.code());
            }
        }
    }

    /** Returns false at once if no repeat is left, or there would be no time for it. */
    private boolean pause(int seconds) {
        Duration pause = Duration.ofSeconds(seconds);
        if (count == most || pause.compareTo(left()) >= 0) {
            return false;
        }
        count++;
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
        return true;
    }

    private Duration left() {
        return limit.minusNanos(System.nanoTime() - startNanos);
    }
}

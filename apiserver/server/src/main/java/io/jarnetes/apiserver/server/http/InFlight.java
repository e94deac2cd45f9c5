package io.jarnetes.apiserver.server.http;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The requests that are being served, so that the server can wait for them when it stops. */
final class InFlight {

    private static final long LOOK_MILLIS = 5;

    private final Set<ServerExchange> exchanges = ConcurrentHashMap.newKeySet();

    void add(ServerExchange exchange) {
        exchanges.add(exchange);
    }

    void remove(ServerExchange exchange) {
        exchanges.remove(exchange);
    }

    /**
     * Ends watches and other long-running requests, which notice it by their {@code onClose}, and
     * waits for the other requests.
     */
    void drain(Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        endLongRunning();
        while (!exchanges.isEmpty() && System.nanoTime() < end) {
            Thread.sleep(LOOK_MILLIS);
            // A request is known to be a watch only after it has passed some filters, and open
            // connections still bring new requests.
            endLongRunning();
        }
    }

    private void endLongRunning() {
        for (ServerExchange exchange : exchanges) {
            if (exchange.longRunning()) {
                exchange.stop();
            }
        }
    }
}

package io.jarnetes.apiserver.server;

import io.jarnetes.base.Watchdog;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/**
 * How long a starting server waits for etcd. A member that accepts connections is on its way: it
 * may be reading a large database or electing a leader on a busy machine. Without one, the
 * endpoints are probably wrong.
 */
final class EtcdPatience {

    private static final Duration WITHOUT_LISTENER = Duration.ofMinutes(1);
    private static final Duration WITH_LISTENER = Duration.ofMinutes(10);
    private static final int CONNECT_MILLIS = 5_000;

    private final List<String> endpoints;
    private final InstantSource clock;
    private final Instant began;
    private Instant listenedAt;

    /**
     * @param clock such as {@link Watchdog#clock}
     */
    EtcdPatience(List<String> endpoints, InstantSource clock) {
        this.endpoints = endpoints;
        this.clock = clock;
        this.began = clock.instant();
        this.listenedAt = began;
    }

    Duration waited() {
        return Duration.between(began, clock.instant());
    }

    /** Whether to give up; tries to connect once a minute. */
    boolean isOver() {
        if (waited().compareTo(WITH_LISTENER) > 0) {
            return true;
        }
        if (!clock.instant().isAfter(listenedAt.plus(WITHOUT_LISTENER))) {
            return false;
        }
        listenedAt = clock.instant();
        return endpoints.stream().noneMatch(EtcdPatience::listens);
    }

    private static boolean listens(String endpoint) {
        try (Socket socket = new Socket()) {
            URI url = URI.create(endpoint.contains("://") ? endpoint : "http://" + endpoint);
            socket.connect(new InetSocketAddress(url.getHost(), url.getPort()), CONNECT_MILLIS);
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}

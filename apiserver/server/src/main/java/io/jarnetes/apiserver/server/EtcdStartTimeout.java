package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.storage.etcd.EtcdConnection;
import io.jarnetes.base.Watchdog;
import io.jarnetes.net.Urls;
import io.jarnetes.net.dial.SocketDialer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * How long a starting server waits for etcd. A member that accepts connections is on its way: it
 * may be reading a large database or electing a leader. On an overloaded machine, one that starts
 * together with this server may not even listen yet. Otherwise the endpoints are probably wrong.
 *
 * <p>As a program of its own, the server gives up as soon as upstream's does, whatever listens. A
 * kubelet then shows the crash loop that students are taught to look for.
 */
final class EtcdStartTimeout {

    private static final Duration UPSTREAMS = Duration.ofSeconds(20);
    private static final Duration PATIENT = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofMinutes(10);
    private static final Duration DIAL_LIMIT = Duration.ofSeconds(5);

    private final List<String> endpoints;
    private final boolean patient;
    private final InstantSource clock;
    private final UnaryOperator<Duration> stretch;
    private final Instant began;
    private Instant checkedAt;

    /**
     * @param patient whether the server is a part of a process that starts etcd too
     * @param clock such as {@link Watchdog#clock}
     * @param stretch fits a limit to the machine's load
     */
    EtcdStartTimeout(
            List<String> endpoints,
            boolean patient,
            InstantSource clock,
            UnaryOperator<Duration> stretch) {
        this.stretch = stretch;
        this.endpoints = endpoints;
        this.patient = patient;
        this.clock = clock;
        this.began = clock.instant();
        this.checkedAt = began;
    }

    Duration waited() {
        return Duration.between(began, clock.instant());
    }

    /** Whether to give up; tries to connect each time that the limit has passed. */
    boolean isOver() {
        if (waited().compareTo(LONGEST) > 0) {
            return true;
        }
        Duration limit = patient ? PATIENT : UPSTREAMS;
        if (!clock.instant().isAfter(checkedAt.plus(limit))) {
            return false;
        }
        checkedAt = clock.instant();
        return waited().compareTo(stretch.apply(limit)) > 0
                && (!patient || endpoints.stream().noneMatch(EtcdStartTimeout::listens));
    }

    private static boolean listens(String endpoint) {
        try {
            URI url = EtcdConnection.url(endpoint, false);
            if (url.getScheme().startsWith("unix")) {
                SocketDialer.unix(url.getPath()).close();
            } else {
                SocketDialer.tcp(Urls.host(url), Urls.portOrDefault(url), DIAL_LIMIT).close();
            }
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}

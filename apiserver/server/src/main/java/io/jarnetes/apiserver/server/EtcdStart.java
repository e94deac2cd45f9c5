package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.etcd.EtcdConnection;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.Failure;
import io.jarnetes.base.Load;
import io.jarnetes.base.StartException;
import io.jarnetes.base.Watchdog;
import io.jarnetes.base.log.Log;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Waits at the start until etcd answers, and begins to follow it. */
final class EtcdStart {

    /** A start of etcd that takes no longer is normal and isn't logged. */
    private static final Duration SILENCE = Duration.ofSeconds(2);

    private static final long RETRY_MILLIS = 10;

    private final EtcdConnection etcd;
    private final Storage storage;
    private final String endpoints;
    private final List<String> urls;
    private final Log log;

    @Inject
    EtcdStart(EtcdConnection etcd, Storage storage, ApiServerConfig config, Log log) {
        this.etcd = etcd;
        this.storage = storage;
        this.endpoints =
                Stream.concat(
                                Stream.of(config.etcd().endpoints()),
                                config.etcd().overrides().stream()
                                        .map(ApiServerConfig.Override::endpoints))
                        .map(members -> String.join(",", members))
                        .distinct()
                        .collect(Collectors.joining(" or "));
        this.urls = config.etcd().endpoints();
        this.log = log;
    }

    /**
     * Waits until etcd answers.
     *
     * @throws InterruptedIOException when {@code stop} is done before that
     * @throws IOException when the time of {@link EtcdStartTimeout} has run out
     */
    void await(boolean patient, CompletableFuture<Void> stop) throws IOException {
        long began = System.nanoTime();
        EtcdStartTimeout timeout =
                new EtcdStartTimeout(urls, patient, Watchdog.clock(), Load::stretch);
        Set<String> warned = new HashSet<>();
        AtomicBoolean answered = new AtomicBoolean();
        // Closing the connection ends a call that still waits for an answer.
        stop.thenRun(() -> {
            if (!answered.get()) {
                etcd.close();
            }
        });
        while (true) {
            if (stop.isDone()) {
                throw new InterruptedIOException("asked to stop while waiting for etcd");
            }
            try {
                storage.start();
                answered.set(true);
                return;
            } catch (StorageException e) {
                if (stop.isDone()) {
                    continue;
                }
                Obstacle obstacle = Obstacle.of(e);
                if (timeout.isOver()) {
                    String text =
                            "etcd at %s %s: time ran out after %d s: %s"
                                    .formatted(
                                            endpoints,
                                            obstacle.outcome,
                                            timeout.waited().toSeconds(),
                                            e.getMessage());
                    Failure.Kind kind =
                            obstacle == Obstacle.REFUSAL
                                    ? Failure.Kind.REFUSED_BY_ETCD
                                    : Failure.Kind.NO_ANSWER;
                    throw new StartException(new Failure(kind, text), e);
                }
                String warning = "Waiting for etcd, " + obstacle.warning;
                if (System.nanoTime() - began > SILENCE.toNanos() && warned.add(warning)) {
                    log.error(warning, "endpoints", endpoints, "err", e.getMessage());
                }
                pause();
            }
        }
    }

    enum Obstacle {
        REFUSAL("refuses the API server", "which refuses the API server's requests"),
        TLS(
                "fails the TLS handshake",
                "because the TLS handshake fails: check --etcd-cafile, --etcd-certfile and --etcd-keyfile"),
        SILENCE("does not answer", "which doesn't answer: start it, or correct --etcd-servers");

        private final String outcome;
        private final String warning;

        Obstacle(String outcome, String warning) {
            this.outcome = outcome;
            this.warning = warning;
        }

        static Obstacle of(StorageException failure) {
            for (Throwable each = failure; each != null; each = each.getCause()) {
                if (each instanceof SSLException
                        && !(each instanceof SslHandshakeTimeoutException)) {
                    return TLS;
                }
            }
            return failure.isRefusal() ? REFUSAL : SILENCE;
        }
    }

    private static void pause() throws IOException {
        try {
            Thread.sleep(RETRY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for etcd", e);
        }
    }
}

package io.jarnetes.cluster.up;

import io.jarnetes.apiserver.server.routes.HealthPaths;
import io.jarnetes.base.Load;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.observe.Patience;
import io.jarnetes.cluster.observe.Readiness;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.text.pem.TlsException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Waits until the components that were started are ready. */
public record ReadyWait(
        DataDirectory directory,
        CommandLines lines,
        Credentials credentials,
        Components components,
        Diagnoser diagnoser) {

    private static final long POLL_NANOS = 10_000_000;

    /** A broken cluster is polled less often, because it may stay broken for hours. */
    private static final long BROKEN_POLL_NANOS = 300_000_000;

    private static final int SECRETS_POLLS = 100;
    private static final Duration STABLE_RUN = Duration.ofSeconds(1);

    /**
     * @param launched when the components were started
     * @param notReady receives the causes that prevent readiness, whenever they change
     * @return false if {@code stop} completes first
     * @throws UserException if a component fails
     */
    public boolean await(
            Instant launched,
            CompletableFuture<Void> stop,
            StartProgress shown,
            Consumer<Stall> notReady) {
        Patience patience = Patience.of(lines);
        long pollNanos = patience.stretch(Duration.ofNanos(POLL_NANOS)).toNanos();
        try (StallWatch watch =
                new StallWatch(directory.path(), diagnoser, components, shown, patience)) {
            Stall causes = Stall.NONE;
            Instant since = launched;
            while (!stop.isDone()) {
                CompletableFuture<Stall> change = watch.change(causes);
                CompletableFuture<Object> over =
                        CompletableFuture.anyOf(stop, components.failed(), change);
                if (readyBefore(
                        over, since, watch, causes.isEmpty() ? pollNanos : BROKEN_POLL_NANOS)) {
                    return true;
                }
                if (components.failed().isDone() && !stop.isDone()) {
                    throw new UserException(components.failed().join());
                }
                if (change.isDone()) {
                    // A component that renewed its Lease earlier may have failed by now.
                    since = Instant.now();
                    causes = change.join();
                    if (!causes.isEmpty()) {
                        notReady.accept(causes);
                    }
                }
            }
            return false;
        }
    }

    /**
     * Probes cache their certificates, so they are rebuilt when these modification times change.
     */
    private List<Long> certificateDates() {
        return Stream.of("ca", "admin")
                .map(name -> credentials.pki().certificate(name).toFile().lastModified())
                .toList();
    }

    /**
     * Repeats even the checks that passed before, because a repair may replace certificates or all
     * data.
     */
    private boolean readyBefore(
            CompletableFuture<?> over, Instant since, StallWatch watch, long pauseNanos) {
        // Requests that still wait for an answer mustn't delay the stop or the error.
        AtomicReference<Runnable> abort = new AtomicReference<>(() -> {});
        var _ = over.thenRun(() -> Objects.requireNonNull(abort.get()).run());
        while (!over.isDone()) {
            List<Long> certificates = certificateDates();
            try (Observer observer = new Observer(lines, ApiProbe.STARTING)) {
                abort.set(observer::close);
                Readiness readiness = new Readiness(observer, since, watch);
                while (!over.isDone() && certificates.equals(certificateDates())) {
                    if (readiness.look() && noCrashLoop(over)) {
                        reportFaultyKeys(observer.api(), watch);
                        return !over.isDone();
                    }
                    LockSupport.parkNanos(pauseNanos);
                }
            } catch (CancellationException aborted) {
                return false;
            } catch (UserException | TlsException | IllegalStateException e) {
                // The probes' own certificates are damaged.
                watch.cannotCheck(Sentence.of(e));
                LockSupport.parkNanos(BROKEN_POLL_NANOS);
            }
        }
        return false;
    }

    /**
     * A cluster can become ready despite a damaged PKI file or unreadable Secrets, so warn of them.
     */
    private void reportFaultyKeys(ApiProbe api, StartProgress shown) {
        if (!directory.isFresh() && (credentials.awaitsRepair() || !readsSecrets(api))) {
            String status = Prompt.of(directory.path()).jarnetes("status");
            for (Finding finding : diagnoser.faultyKeys()) {
                shown.notice("%s; `%s` prints the repair".formatted(finding.cause(), status));
            }
        }
    }

    /**
     * A component in a crash loop is briefly RUNNING, and its Nodes may still be Ready from the
     * last start. So a component that has crashed before must keep running for a moment.
     */
    private boolean noCrashLoop(CompletableFuture<?> over) {
        if (components.statuses().stream().anyMatch(status -> status.restarts() > 0)) {
            long end = System.nanoTime() + Load.stretch(STABLE_RUN).toNanos();
            while (System.nanoTime() - end < 0
                    && !over.isDone()
                    && components.waiting().isEmpty()) {
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
        return components.waiting().isEmpty();
    }

    /** Waits briefly for the API server's own check, which is cheaper than scanning etcd. */
    private static boolean readsSecrets(ApiProbe api) {
        for (int i = 0; i < SECRETS_POLLS; i++) {
            if (api.ask(ApiProbe.READS_SECRETS).ok()) {
                return true;
            }
            if (api.ask(HealthPaths.DAMAGE).json().path("secretsRead").asBoolean(true)) {
                break;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return api.ask(ApiProbe.READS_SECRETS).ok();
    }

    /** Ends a wait with an error as soon as a cause is known. */
    public static Consumer<Stall> failWith(String prefix) {
        return causes -> {
            throw new UserException(
                    prefix + "the control plane can't become ready:\n" + causes.text());
        };
    }
}

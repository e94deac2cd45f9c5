package io.jarnetes.cluster.up;

import io.jarnetes.base.Load;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.observe.Patience;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.cluster.timeout.StopSignal;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Follows the progress of a start, and looks for the cause when it stalls. It has its own thread,
 * because a check of readiness can wait half a minute for a broken cluster.
 */
public final class StallWatch implements StartProgress, AutoCloseable {

    /** How long a start may stall without a known cause. */
    private static final Duration STALL_LIMIT = Duration.ofSeconds(180);

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final int DIAGNOSES_BEFORE_LAST_ERROR = 3;

    /** A silent component makes a diagnosis take seconds, so the confirming one overlaps it. */
    private static final int CONCURRENT_DIAGNOSES = 2;

    /** Class loading counts as progress: it continues in a slow start, and stops in a stuck one. */
    public static final int CLASSES_OF_PROGRESS = 200;

    private final Path dir;
    private final Diagnoser diagnoser;
    private final Components components;
    private final StartProgress shown;
    private final Patience patience;
    private final Set<String> passed = ConcurrentHashMap.newKeySet();
    private final StopSignal signal = new StopSignal();
    private final Semaphore diagnoses = new Semaphore(CONCURRENT_DIAGNOSES);
    private final CauseFilter filter = new CauseFilter();
    private int unexplained;
    private volatile boolean stalled;
    private volatile String awaited = "etcd";
    private volatile String checkError = "";
    private volatile Stall causes = Stall.NONE;
    private CompletableFuture<Stall> change = new CompletableFuture<>();

    StallWatch(
            Path dir,
            Diagnoser diagnoser,
            Components components,
            StartProgress shown,
            Patience patience) {
        this.patience = patience;
        this.dir = dir;
        this.diagnoser = diagnoser;
        this.components = components;
        this.shown = shown;
        Thread.ofPlatform().name("stall-watch").daemon().start(this::watch);
    }

    @Override
    public void up(String what, String detail) {
        if (passed.add(what)) {
            shown.up(what, detail);
        }
    }

    @Override
    public void waiting(String what) {
        awaited = what;
        // These lines would push the cause off the screen.
        if (causes.isEmpty()) {
            shown.waiting(what);
        }
    }

    @Override
    public void notice(String text) {
        shown.notice(text);
    }

    void cannotCheck(String error) {
        checkError = error;
    }

    /** Completes with the causes once they differ from {@code known}. */
    synchronized CompletableFuture<Stall> change(Stall known) {
        change = new CompletableFuture<>();
        if (!causes.equals(known)) {
            change.complete(causes);
        }
        return change;
    }

    private synchronized void report(Stall stall) {
        if (!stall.equals(causes)) {
            causes = stall;
            change.complete(stall);
        }
    }

    private void watch() {
        // Most starts end within this pause, and so don't load the management classes.
        if (!signal.pause(PAUSE)) {
            return;
        }
        ProgressTimeout timeout = newTimeout();
        Duration pause = patience.stretch(PAUSE);
        for (long classes = loadedClasses(); signal.pause(pause); classes = loadedClasses()) {
            // A diagnosis loads classes too, which mustn't delay the one that confirms it.
            boolean wasStalled = stalled;
            stalled = (loadedClasses() - classes) * Load.slowdown() < CLASSES_OF_PROGRESS;
            if ((stalled || wasStalled) && diagnoses.tryAcquire()) {
                Thread.ofPlatform().name("diagnosis").daemon().start(() -> consider(diagnose()));
            }
            if (!causes.isEmpty()) {
                timeout = newTimeout();
            } else if (timeout.exhausted()) {
                report(new Stall(timeRanOut(timeout), false));
            }
        }
    }

    private ProgressTimeout newTimeout() {
        return new ProgressTimeout(
                patience.stretch(STALL_LIMIT), () -> passed.size() + loadedClasses());
    }

    private synchronized void consider(List<Finding> found) {
        List<String> names = found.stream().map(Finding::cause).toList();
        unexplained = found.isEmpty() ? unexplained + 1 : 0;
        if (filter.accept(names, System.nanoTime(), stalled, Load.slowdown())) {
            report(Stall.of(found, Prompt.of(dir)));
        } else if (unexplained == DIAGNOSES_BEFORE_LAST_ERROR
                && !lastError().isEmpty()
                && !signal.isStopped()) {
            shown.notice("waiting for " + awaited + lastError());
        }
    }

    private List<Finding> diagnose() {
        try {
            return diagnoser.causes();
        } catch (RuntimeException e) {
            cannotCheck(Sentence.of(e));
            return List.of();
        } finally {
            diagnoses.release();
        }
    }

    private String timeRanOut(ProgressTimeout timeout) {
        return "time ran out after %d s, waiting for %s%s%s; the logs are in %s"
                .formatted(
                        timeout.waited().toSeconds(),
                        awaited,
                        // Checks pass in order, so everything but the containers is ready.
                        awaited.equals("worker-1")
                                ? " (does a firewall keep Docker's network from the API server's port?)"
                                : "",
                        lastError(),
                        DataDirectory.logs(dir));
    }

    private String lastError() {
        String error = components.lastError(awaited).orElse(checkError);
        return error.isEmpty() ? "" : "; the last error: " + error;
    }

    public static long loadedClasses() {
        return ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
    }

    @Override
    public void close() {
        signal.stop();
    }
}

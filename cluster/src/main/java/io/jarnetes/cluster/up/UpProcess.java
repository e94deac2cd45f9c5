package io.jarnetes.cluster.up;

import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.EarlierRelease;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.ProcessId;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.os.Platform;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Ends the process that holds a data directory, if there is one, and waits for that. */
public final class UpProcess {

    private static final Duration POLL = Duration.ofMillis(20);

    /** How long a control plane that is just starting may take to write down its process ID. */
    private static final Duration START_LIMIT = Duration.ofSeconds(2);

    /** Longer than the control plane itself waits for its components. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(45);

    private UpProcess() {}

    /**
     * Stops it as Ctrl-C does.
     *
     * @param interrupt ends the wait, but not the stop
     */
    public static void stop(Path dir, Policy policy, CompletableFuture<Void> interrupt) {
        end(dir, policy, interrupt, process -> Platform.current().requestStop(process, dir));
    }

    /**
     * Makes room for a start. A script that has seen {@code up --detach} fail assumes that nothing
     * runs, also after its repair has made that process ready.
     */
    static void stopIfLeftBehind(
            Path dir, Consumer<String> notices, CompletableFuture<Void> interrupt) {
        // The file comes first, because the lock may be one of this process, which a look releases.
        if (StateFile.read(dir).outcome().hasStalled()
                && Remembered.read(dir).asked().host() == Host.DETACHED
                && StateFile.live(dir).filter(state -> state.outcome().hasStalled()).isPresent()) {
            notices.accept("stopping the control plane that was left running for a repair");
            stop(dir, Policy.USUAL, interrupt);
        }
    }

    /** For a cluster whose data is no longer needed. */
    public static void kill(Path dir, Policy policy) {
        end(dir, policy, new CompletableFuture<>(), ProcessHandle::destroyForcibly);
    }

    private static void end(
            Path dir,
            Policy policy,
            CompletableFuture<Void> interrupt,
            Predicate<ProcessHandle> request) {
        Optional<ProcessHandle> process = process(dir, policy);
        if (process.isPresent()) {
            long pid = process.get().pid();
            if (!request.test(process.get())) {
                throw new UserException(
                        "process %d, which runs the control plane on %s, belongs to another user"
                                .formatted(pid, dir));
            }
            ProgressTimeout timeout = new ProgressTimeout(STOP_LIMIT);
            if (!timeout.await(POLL, () -> interrupt.isDone() || !DirectoryLock.isHeld(dir))) {
                throw new UserException(
                        "time ran out: process %d still runs after %d s; `%s` ends it, and no data is lost"
                                .formatted(
                                        pid,
                                        timeout.waited().toSeconds(),
                                        Platform.current().killCommand(pid)));
            }
            if (interrupt.isDone()) {
                throw new UserException(
                        "interrupted, but process %d was asked to stop".formatted(pid));
            }
        }
    }

    /** The process that holds the directory; empty if it has ended meanwhile. */
    private static Optional<ProcessHandle> process(Path dir, Policy policy) {
        ProgressTimeout timeout = new ProgressTimeout(START_LIMIT);
        while (DirectoryLock.isHeld(dir)) {
            ProcessId id =
                    EarlierRelease.holder(dir)
                            .or(() -> StateFile.live(dir).map(ClusterState::process))
                            .orElse(ClusterState.NONE.process());
            Optional<ProcessHandle> process = id.handle().filter(ProcessHandle::isAlive);
            if (process.isPresent()) {
                return process;
            }
            if (timeout.exhausted()) {
                throw new UserException(
                        id.elsewhere()
                                ? "the control plane on %s runs in a container: %s"
                                        .formatted(dir, policy.container().howToStop())
                                : "the process that runs the control plane on %s isn't known: stop it with Ctrl-C where it was started"
                                        .formatted(dir));
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return Optional.empty();
    }
}

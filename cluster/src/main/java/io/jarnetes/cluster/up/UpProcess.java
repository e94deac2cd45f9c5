package io.jarnetes.cluster.up;

import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.ProcessId;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.RepairFile;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.os.Platform;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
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

    /** Stops it as Ctrl-C does. */
    public static void stop(Path dir, Policy policy) {
        end(dir, policy, process -> Platform.current().requestStop(process, dir));
    }

    /**
     * Makes room for a start. A script that has seen {@code up --detach} fail assumes that nothing
     * runs, also after its repair has made that process ready.
     */
    static void stopIfLeftBehind(Path dir, Consumer<String> notices) {
        if (new RepairFile(dir).namesDetachedHolder() && DirectoryLock.isHeld(dir)) {
            notices.accept("stopping the control plane that was left running for a repair");
            stop(dir, Policy.USUAL);
        }
    }

    /** For a cluster whose data is no longer needed. */
    public static void kill(Path dir, Policy policy) {
        end(dir, policy, ProcessHandle::destroyForcibly);
    }

    private static void end(Path dir, Policy policy, Predicate<ProcessHandle> request) {
        Optional<ProcessHandle> process = process(dir, policy);
        if (process.isPresent()) {
            long pid = process.get().pid();
            if (!request.test(process.get())) {
                throw new UserException(
                        "process %d, which runs the control plane on %s, belongs to another user"
                                .formatted(pid, dir));
            }
            ProgressTimeout timeout = new ProgressTimeout(STOP_LIMIT);
            if (!timeout.await(POLL, () -> !DirectoryLock.isHeld(dir))) {
                throw new UserException(
                        "time ran out: process %d still runs after %d s; `%s` ends it, and no data is lost"
                                .formatted(
                                        pid,
                                        timeout.waited().toSeconds(),
                                        Platform.current().killCommand(pid)));
            }
        }
    }

    /** The process that holds the directory; empty if it has ended meanwhile. */
    private static Optional<ProcessHandle> process(Path dir, Policy policy) {
        ProgressTimeout timeout = new ProgressTimeout(START_LIMIT);
        while (DirectoryLock.isHeld(dir)) {
            ProcessId id = Remembered.read(dir).process();
            Optional<ProcessHandle> process = id.handle().filter(ProcessHandle::isAlive);
            // Early in a start, the ID is still the last one, which any process may have by now.
            if (process.isPresent() && DirectoryLock.mayBeHeldBy(dir, id)) {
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

package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.launcher.directory.DirectoryLock;
import io.jarnetes.launcher.directory.ProcessId;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.launcher.timeout.ProgressTimeout;
import io.jarnetes.launcher.workers.DockerWorkers;
import io.jarnetes.os.Platform;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * {@code jarnetes stop}: stops the control plane of a data directory as Ctrl-C does, and waits
 * until it has ended.
 */
public final class StopCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes stop [--data-dir DIR]

            Stops the control plane in order and waits until everything has stopped. The data stays.
            """;

    private static final long LOOK_NANOS = 20_000_000;

    /** How long a control plane that is just starting may take to write down its process ID. */
    private static final Duration START_LIMIT = Duration.ofSeconds(2);

    /** Longer than the control plane itself waits for its components. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(45);

    private final Flag<String> dataDir = flags.dataDir("The directory given to `up`.");

    public StopCommand() {
        super("stop", USAGE);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        flagsOnly(words);
        Path dir = OwnFlags.directory(dataDir);
        if (!DirectoryLock.isHeld(dir)) {
            invocation.out().println("no control plane runs on " + dir);
            if (new DockerWorkers(dir).removeLeftovers()) {
                invocation.out().println("removed the workers that it had left");
            }
            return 0;
        }
        Optional<ProcessHandle> process = process(dir);
        if (process.isPresent()) {
            long pid = process.get().pid();
            if (!Platform.current().requestStop(process.get(), dir)) {
                throw new UserException(
                        "process %d, which runs the control plane on %s, belongs to another user"
                                .formatted(pid, dir));
            }
            ProgressTimeout timeout = new ProgressTimeout(STOP_LIMIT);
            if (!released(dir, timeout)) {
                throw new UserException(
                        "time ran out: process %d still runs after %d s; `%s` ends it, and no data is lost"
                                .formatted(
                                        pid,
                                        timeout.waited().toSeconds(),
                                        Platform.current().killCommand(pid)));
            }
        }
        invocation.out().println("stopped the control plane on " + dir);
        return 0;
    }

    /** The process that holds the directory; empty if it has ended meanwhile. */
    private static Optional<ProcessHandle> process(Path dir) {
        ProgressTimeout timeout = new ProgressTimeout(START_LIMIT);
        while (DirectoryLock.isHeld(dir)) {
            ProcessId id = Remembered.read(dir).process();
            Optional<ProcessHandle> process = id.handle().filter(ProcessHandle::isAlive);
            if (process.isPresent()) {
                return process;
            }
            if (timeout.exhausted()) {
                throw new UserException(
                        id.elsewhere()
                                ? "the control plane on %s runs in a container: stop the container"
                                        .formatted(dir)
                                : "the process that runs the control plane on %s isn't known: stop it with Ctrl-C where it was started"
                                        .formatted(dir));
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return Optional.empty();
    }

    private static boolean released(Path dir, ProgressTimeout timeout) {
        while (DirectoryLock.isHeld(dir)) {
            if (timeout.exhausted()) {
                return false;
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return true;
    }
}

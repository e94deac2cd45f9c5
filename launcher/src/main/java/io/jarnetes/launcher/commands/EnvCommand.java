package io.jarnetes.launcher.commands;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.DirectoryLock;
import io.jarnetes.launcher.text.Sentence;
import io.jarnetes.launcher.text.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * {@code jarnetes env}: prints the export lines of the control plane that runs on a data directory.
 */
public final class EnvCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes env [--data-dir DIR] [--wait SECONDS]

            Prints the variables that kubectl and etcdctl need, for eval "$(...)".
            """;

    private static final long LOOK_NANOS = 20_000_000;

    private final Flag<String> dataDir = flags.dataDir("The directory given to `up`.");
    private final Flag<Double> wait =
            flags.seconds("wait", 0, "Seconds to wait for a control plane that starts.");

    public EnvCommand() {
        super("env", USAGE);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        flagsOnly(words);
        Path dir = OwnFlags.directory(dataDir);
        long end = System.nanoTime() + (long) (wait.get() * 1e9);
        Optional<String> text = ready(dir);
        while (text.isEmpty() && System.nanoTime() < end && !invocation.stop().isDone()) {
            LockSupport.parkNanos(LOOK_NANOS);
            text = ready(dir);
        }
        if (text.isEmpty()) {
            throw new UserException(notReady(dir));
        }
        invocation.out().print(text.get());
        return 0;
    }

    private String notReady(Path dir) {
        if (!DirectoryLock.isHeld(dir)) {
            return DataDirectory.nothingRuns(dir);
        }
        return "the control plane on %s isn't ready yet; %s"
                .formatted(
                        dir,
                        wait.get() > 0
                                ? "time ran out, but it goes on starting: try a longer --wait"
                                : "--wait 60 waits for it");
    }

    private static Optional<String> ready(Path dir) {
        if (!DirectoryLock.isReady(dir)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readString(DataDirectory.envFile(dir)));
        } catch (NoSuchFileException e) {
            // The file is deleted when the control plane begins to stop.
            return Optional.empty();
        } catch (IOException e) {
            throw new UserException("the variables can't be read: " + Sentence.of(e), e);
        }
    }
}

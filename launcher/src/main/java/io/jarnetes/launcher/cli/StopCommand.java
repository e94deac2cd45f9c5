package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.up.UpProcess;
import io.jarnetes.cluster.workers.DockerWorkers;
import java.nio.file.Path;
import java.util.List;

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
        UpProcess.stop(dir, ChallengePolicy.orUsual(dir), invocation.stop());
        invocation.out().println("stopped the control plane on " + dir);
        return 0;
    }
}

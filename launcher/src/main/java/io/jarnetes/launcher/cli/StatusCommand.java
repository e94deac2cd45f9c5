package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.output.Terminal;
import io.jarnetes.launcher.cluster.ComponentHealth;
import io.jarnetes.launcher.cluster.HealthCheck;
import io.jarnetes.launcher.cluster.StatusTable;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.DirectoryLock;
import io.jarnetes.launcher.directory.FaultFile;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.directory.StatusFile;
import io.jarnetes.launcher.snapshot.OneCluster;
import io.jarnetes.launcher.text.CommandName;
import io.jarnetes.launcher.text.UserException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** {@code jarnetes status}: prints a table of the components that run on a data directory. */
public final class StatusCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes status [--data-dir DIR]

            Asks every component for its health, and shows which ones are stopped or were restarted,
            and why. The exit status is 0 if all are healthy.
            """;

    private final Flag<String> dataDir = flags.dataDir("The directory given to `up`.");

    public StatusCommand() {
        super("status", USAGE);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        flagsOnly(words);
        Path dir = OwnFlags.directory(dataDir);
        if (!DirectoryLock.isHeld(dir)) {
            throw new UserException(DataDirectory.nothingRuns(dir));
        }
        HealthCheck check = HealthCheck.of(dir, Remembered.read(dir));
        List<ComponentHealth> components = check.all();
        StatusTable table = new StatusTable(components, StatusFile.read(dir), Instant.now());
        check.conflict(components).ifPresent(why -> table.split(OneCluster.message(dir, why)));
        FaultFile.read(dir).forEach(table::fault);
        invocation
                .out()
                .print(CommandName.of(invocation.env()).in(table.text(Terminal.width(invocation))));
        return table.healthy() ? 0 : 1;
    }
}

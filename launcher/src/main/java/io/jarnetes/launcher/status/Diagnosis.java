package io.jarnetes.launcher.status;

import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.directory.StatusFile;
import java.nio.file.Path;
import java.util.List;

/** What is wrong with a running cluster at one moment. */
public final class Diagnosis {

    private final List<Finding> findings;

    private Diagnosis(List<Finding> findings) {
        this.findings = findings;
    }

    /** Asks the cluster that runs on a data directory. Silent components make this take seconds. */
    public static Diagnosis of(Path dir) {
        return new Diagnosis(
                StatusFile.read(dir).stream()
                        .filter(status -> status.state() == ComponentStatus.State.FAILED)
                        .map(status ->
                                new Finding(
                                        "component-failed",
                                        status.name() + " has ended: " + status.lastReason(),
                                        List.of(),
                                        List.of(new Cures(dir).jarnetes("logs", status.name()))))
                        .toList());
    }

    /** Everything that is wrong, the root cause first. */
    public List<Finding> findings() {
        return findings;
    }

    /** The findings that keep the cluster from becoming ready until somebody repairs it. */
    public List<Finding> causes() {
        return findings;
    }
}

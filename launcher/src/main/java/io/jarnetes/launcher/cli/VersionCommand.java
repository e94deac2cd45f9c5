package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.KubernetesBuild;
import io.jarnetes.base.ResourceLines;
import java.util.List;
import java.util.Map;

/** {@code jarnetes version}. */
public final class VersionCommand extends OwnCommand {

    /** The upstream versions whose behaviour we reproduce. */
    private static final String STANDS_FOR =
            "Kubernetes v1." + KubernetesBuild.MINOR + ", etcd 3.6 (3.5 compatible)";

    private static final String UNKNOWN = "unknown";

    public VersionCommand() {
        super("version", "Usage: jarnetes version\n");
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        flagsOnly(words);
        invocation
                .out()
                .printf(
                        "jarnetes %s (%s; Java %s)%n",
                        number(), STANDS_FOR, System.getProperty("java.version"));
        invocation.out().println("commit " + commit(invocation.env()));
        return 0;
    }

    /**
     * The build writes the commit into the jar. The image has it in a variable instead, so that a
     * new commit alone doesn't make Docker compile and train again.
     */
    private static String commit(Map<String, String> env) {
        String built =
                String.join("\n", ResourceLines.of(VersionCommand.class, "commit.txt")).strip();
        return built.equals(UNKNOWN) ? env.getOrDefault("JARNETES_COMMIT", UNKNOWN) : built;
    }

    static String number() {
        String version = VersionCommand.class.getPackage().getImplementationVersion();
        return version == null ? "0.1.0-SNAPSHOT" : version;
    }
}

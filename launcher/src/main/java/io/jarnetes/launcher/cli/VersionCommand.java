package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** {@code jarnetes version}. */
public final class VersionCommand extends OwnCommand {

    /** The upstream versions whose behaviour we reproduce. */
    private static final String STANDS_FOR = "Kubernetes v1.36, etcd 3.6 (3.5 compatible)";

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
        try (InputStream in =
                Objects.requireNonNull(VersionCommand.class.getResourceAsStream("commit.txt"))) {
            String built = new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
            return built.equals(UNKNOWN) ? env.getOrDefault("JARNETES_COMMIT", UNKNOWN) : built;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String number() {
        String version = VersionCommand.class.getPackage().getImplementationVersion();
        return version == null ? "0.1.0-SNAPSHOT" : version;
    }
}

package io.jarnetes.benchmarks.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds out which commit is being measured. */
public final class Checkout {
    private Checkout() {}

    /**
     * A phrase such as "commit `1963ac80` with uncommitted changes".
     *
     * @param top the repository
     * @param jar the product; one from elsewhere may have been built from any commit
     */
    public static String describe(Path top, Path jar) throws IOException, InterruptedException {
        if (!Files.exists(top.resolve(".git")) || !jar.startsWith(top.resolve("launcher/target"))) {
            return "an unknown commit";
        }
        // Earlier runs may have changed the results, which no measurement depends on.
        String changes = git(top, "status", "--porcelain", "--", ":!hack/benchmarks/RESULTS.md");
        return "commit `%s`%s"
                .formatted(
                        git(top, "rev-parse", "--short=8", "HEAD"),
                        changes.isEmpty() ? "" : " with uncommitted changes");
    }

    private static String git(Path top, String... args) throws IOException, InterruptedException {
        return Processes.output(Processes.plus(List.of("git", "-C", top.toString()), args));
    }
}

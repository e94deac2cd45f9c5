package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the cases in which the servers differ, so that one run shows all of them. {@link
 * KnownDifferences} are searched for in {@code CASE\nupstream: RESULT\nours: RESULT}.
 */
final class Differences {

    private static final int MAX_SHOWN = 10;

    private final String file;
    private final KnownDifferences known;
    private final List<String> found = new ArrayList<>();
    private int compared;

    Differences(String generator) throws IOException {
        file = generator + ".txt";
        known = new KnownDifferences(generator);
    }

    /**
     * @param what describes the case
     * @return whether the results are equal; false for a known difference too
     */
    boolean compare(long seed, String what, Both<?> results) {
        compared++;
        if (results.same()) {
            return true;
        }
        String text = what + "\nupstream: " + results.upstream() + "\nours: " + results.ours();
        if (!known.explain(text)) {
            found.add("-Dseed=" + seed + ": " + text + "\n");
        }
        return false;
    }

    /** Fails with the first unknown differences, and writes all to {@code target/comparison}. */
    void assertNone() throws IOException {
        Path report = Files.createDirectories(Path.of("target/comparison")).resolve(file);
        Files.write(report, found);
        assertThat(compared).as("compared cases").isPositive();
        if (!found.isEmpty()) {
            String first = String.join("\n", found.stream().limit(MAX_SHOWN).toList());
            throw new AssertionError(
                    "%d of %d cases differ; all are in %s\n%s"
                            .formatted(found.size(), compared, report, first));
        }
    }
}

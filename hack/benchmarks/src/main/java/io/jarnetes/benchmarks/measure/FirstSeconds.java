package io.jarnetes.benchmarks.measure;

import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;

/** Compares how much new processes get done in their first seconds. */
public final class FirstSeconds {

    private FirstSeconds() {}

    /** Starts a program, keeps it under load from the moment when it is ready, and ends it. */
    public interface Life {
        Sample measure(Contender contender, long millis) throws IOException, InterruptedException;
    }

    /**
     * Measures new processes of both sides in turn.
     *
     * @param load what the clients do, for the page
     */
    public static void compare(
            Run run, Section section, String program, String name, String load, Life life)
            throws IOException, InterruptedException {
        Contender ours = run.programs().ours(program);
        Contender theirs = run.programs().theirs(program);
        int rounds = run.rounds(5, 1);
        int millis = run.size(10_000, 10_000, 2_000);
        String method =
                "%s in the first %d s after the program is ready. Rounds: %d."
                        .formatted(load, millis / 1000, rounds);
        run.measure(
                section,
                theirs.name(),
                method,
                figures -> {
                    // The load generator is a new JVM, too. Its own first seconds must not count.
                    life.measure(ours, run.size(10_000, 6_000, 2_000));
                    for (int round = 0; round < rounds; round++) {
                        note(figures, name, true, life.measure(ours, millis));
                        note(figures, name, false, life.measure(theirs, millis));
                    }
                });
    }

    private static void note(Figures figures, String name, boolean our, Sample sample) {
        figures.add(name + ".rate", "/s", our, sample.rate());
        figures.add(name + ".p99", "ms", our, sample.p99());
        figures.add(name + ".cpu", "µs per request", our, sample.cpu());
    }
}

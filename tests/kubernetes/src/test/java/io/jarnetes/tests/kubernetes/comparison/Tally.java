package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.kubernetes.comparison.Judgement.Grade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Plays cases and counts their judgements, so that one run shows all failures. */
final class Tally {

    private static final int MAX_SHRUNK = 5;

    /** For one block of seeds. All blocks together have more than 99 %. */
    private static final double MIN_EQUAL_SHARE = 0.98;

    /** A known difference that matches too much would hide faults. */
    private static final double MAX_SET_ASIDE_SHARE = 0.05;

    private record Failure(long seed, String about, List<Write> writes, Judgement judgement) {}

    private final Player player;
    private final Map<Grade, Integer> counts = new EnumMap<>(Grade.class);
    private final List<String> report = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private int cases;

    Tally(Player player) {
        this.player = player;
    }

    /**
     * @param about what a reader needs beside the requests; may be empty
     */
    void play(long seed, String about, List<Write> writes)
            throws IOException, InterruptedException {
        List<Judgement> judgements = player.play(writes);
        assertThat(judgements).as("-Dseed=%d: %s", seed, writes).isNotEmpty();
        for (int i = 0; i < judgements.size(); i++) {
            Judgement judgement = judgements.get(i);
            cases++;
            counts.merge(judgement.grade(), 1, Integer::sum);
            if (judgement.grade() == Grade.OTHER_WORDS || judgement.grade().fails()) {
                report.add("-Dseed=" + seed + ": " + judgement + "\n");
            }
            if (judgement.grade().fails()) {
                List<Write> played = writes.getLast().isDry() ? writes : writes.subList(0, i + 1);
                failures.add(new Failure(seed, about, played, judgement));
            }
        }
    }

    /** Writes the counts and all unknown differences to the file, and fails with the first few. */
    void assertAlike(Path file) throws IOException, InterruptedException {
        report.addFirst(figures() + "\n");
        Files.write(file, report);
        StringBuilder smallest = new StringBuilder();
        for (Failure each : failures.stream().limit(MAX_SHRUNK).toList()) {
            String text = new Shrinker(player::play, each.writes(), each.judgement()).smallest();
            smallest.append("\n\n-Dseed=%d %s\n%s".formatted(each.seed(), each.about(), text));
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(figures() + "; all differences are in " + file + smallest);
        }
    }

    /** The limits are meant for a run with all kinds. */
    void assertMostAreEqual(Path file) {
        double setAside = counts.getOrDefault(Grade.SET_ASIDE, 0);
        assertThat(setAside / cases).as(figures()).isLessThan(MAX_SET_ASIDE_SHARE);
        assertThat(counts.getOrDefault(Grade.EQUAL, 0) / (cases - setAside))
                .as("%s; see %s", figures(), file)
                .isGreaterThanOrEqualTo(MIN_EQUAL_SHARE);
    }

    private String figures() {
        return cases + " cases: " + counts;
    }
}

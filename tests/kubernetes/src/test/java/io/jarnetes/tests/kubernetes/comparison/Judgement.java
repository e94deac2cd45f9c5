package io.jarnetes.tests.kubernetes.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Function;

/**
 * How the servers' answers to one write compare.
 *
 * @param lines the statuses, and then each line that only one {@link Outcome} has and that no known
 *     difference explains
 * @param diverged whether the servers may have different objects now
 */
record Judgement(Write write, Grade grade, List<String> lines, boolean diverged) {

    enum Grade {
        EQUAL,
        /** Known differences explain all that differs. */
        SET_ASIDE,
        /** The warnings differ, or the reasons for a refusal. */
        OTHER_WORDS,
        OTHER_OBJECT,
        OPPOSITE_VERDICT,
        OUR_SERVER_ERROR;

        boolean fails() {
            return compareTo(OTHER_WORDS) > 0;
        }
    }

    /**
     * @param known are searched for in {@code SUMMARY\nSTATUS STATUS\nSERVER: LINE} for each line
     */
    static Judgement of(Write write, Both<Outcome> outcomes, KnownDifferences known) {
        if (outcomes.same()) {
            return new Judgement(write, Grade.EQUAL, List.of(), false);
        }
        Outcome upstream = outcomes.upstream();
        Outcome ours = outcomes.ours();
        boolean opposite = upstream.isAccepted() != ours.isAccepted();
        String statuses = upstream.status() + " " + ours.status();
        List<String> fields = opposite ? new ArrayList<>() : unshared(outcomes, Outcome::fields);
        List<String> words = unshared(outcomes, Outcome::words);
        boolean diverged = opposite || !fields.isEmpty();
        if (opposite) {
            words.removeIf(line -> line.contains(": 299 - "));
        } else if (upstream.status() != ours.status() && (ours.isAccepted() || words.isEmpty())) {
            (ours.isAccepted() ? fields : words).add("ours: another status");
        }
        String head = write.summary() + "\n" + statuses + "\n";
        fields.removeIf(line -> known.explain(head + line));
        words.removeIf(line -> known.explain(head + line));
        Grade grade;
        if (fields.isEmpty() && words.isEmpty()) {
            grade = Grade.SET_ASIDE;
        } else if (ours.status() >= 500 && upstream.status() < 500) {
            grade = Grade.OUR_SERVER_ERROR;
        } else if (opposite) {
            grade = Grade.OPPOSITE_VERDICT;
        } else {
            grade = fields.isEmpty() ? Grade.OTHER_WORDS : Grade.OTHER_OBJECT;
        }
        List<String> lines = new ArrayList<>(List.of(statuses));
        lines.addAll(fields);
        lines.addAll(words);
        return new Judgement(write, grade, lines, diverged);
    }

    private static List<String> unshared(
            Both<Outcome> outcomes, Function<Outcome, SortedSet<String>> part) {
        Both<SortedSet<String>> both = outcomes.map(part);
        List<String> lines = new ArrayList<>();
        both.upstream().stream()
                .filter(line -> !both.ours().contains(line))
                .forEach(line -> lines.add("upstream: " + line));
        both.ours().stream()
                .filter(line -> !both.upstream().contains(line))
                .forEach(line -> lines.add("ours: " + line));
        return lines;
    }

    @Override
    public String toString() {
        return grade + " " + write.summary() + "\n  " + String.join("\n  ", lines);
    }
}

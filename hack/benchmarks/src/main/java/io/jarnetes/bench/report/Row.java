package io.jarnetes.bench.report;

import java.util.stream.Stream;

/**
 * A figure as RESULTS.md shows it. The summary reads these back, so the page is the only record.
 */
record Row(
        String name,
        String unit,
        String ours,
        String theirs,
        String beside,
        String ratio,
        String limits,
        String verdict) {
    static final String WORSE = "worse";
    static final String HEADER =
            """
            | figure | unit | measured | other side | which is | ratio | must, aim | |
            |---|---|---|---|---|---|---|---|
            """;

    String line() {
        String cells = String.join(" | ", unit, ours, theirs, beside, ratio, limits, verdict);
        return "| `" + name + "` | " + cells + " |\n";
    }

    static Stream<Row> in(String text) {
        return text.lines()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.replace("`", "").split(" ?\\| ?", -1))
                .map(c -> new Row(c[1], c[2], c[3], c[4], c[5], c[6], c[7], c[8]));
    }

    /** Both medians without their ranges, and the ratio. */
    String brief() {
        return "%s against %s %s (%s)"
                .formatted(ours.split(" ", 2)[0], theirs.split(" ", 2)[0], unit, ratio);
    }
}

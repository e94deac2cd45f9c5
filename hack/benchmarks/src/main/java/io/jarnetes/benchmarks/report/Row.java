package io.jarnetes.benchmarks.report;

import java.util.stream.Stream;

/** A figure as RESULTS.md shows it. The page is the only record, so rows are read back from it. */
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
            | figure | unit | Jarnetes | baseline | the baseline is | ratio | limit, goal | verdict |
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

    /** The headline's cells: both medians with their unit, the baseline, ratio and verdict. */
    String summary() {
        return String.join(" | ", median(ours), median(theirs), beside, ratio, verdict);
    }

    private String median(String cell) {
        return cell.split(" ", 2)[0] + " " + (unit.equals("/s") ? "per second" : unit);
    }
}

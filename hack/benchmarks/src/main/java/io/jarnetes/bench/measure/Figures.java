package io.jarnetes.bench.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Results by name: the medians of both sides and their ratio, or a figure of ours only.
 * hack/benchmarks/targets.tsv has the limits.
 */
public final class Figures {
    /** The values of all rounds for one figure. */
    private static final class Row {
        private final String unit;
        private final List<Double> ours = new ArrayList<>();
        private final List<Double> theirs = new ArrayList<>();

        Row(String unit) {
            this.unit = unit;
        }

        double value() {
            return theirs.isEmpty() ? median(ours) : median(ours) / median(theirs);
        }
    }

    /** A line of targets.tsv. */
    private record Target(double must, double aim, boolean more) {
        String verdict(double value) {
            if (more ? value < must : value > must) {
                return "MISSED";
            }
            return (more ? value < aim : value > aim) ? "must held" : "aim held";
        }

        Target dividedBy(double divisor) {
            return new Target(must / divisor, aim / divisor, more);
        }

        String text(double number) {
            return (more ? "≥ " : "≤ ") + Figures.text(number);
        }
    }

    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final Map<String, Target> targets = new LinkedHashMap<>();
    private final Set<String> quotients = new HashSet<>();
    private final boolean alone;
    private final double slowness;

    /**
     * @param alone whether targets also apply to figures of ours only; otherwise they are all
     *     ratios
     * @param slowness 2 if this machine is half as fast as the one that the targets were set on.
     *     Rates without a peer then need to be only half as high.
     */
    public Figures(Path targetsFile, boolean alone, double slowness) throws IOException {
        this.slowness = slowness;
        this.alone = alone;
        for (String line : Files.readAllLines(targetsFile)) {
            String[] columns = line.split("\t");
            if (columns.length == 4 && !columns[0].equals("figure")) {
                targets.put(
                        columns[0],
                        new Target(
                                Double.parseDouble(columns[1]),
                                Double.parseDouble(columns[2]),
                                columns[3].equals("more")));
            }
        }
    }

    /** Adds the value of one side in one round. */
    public void add(String name, String unit, boolean ours, double value) {
        Row row = rows.computeIfAbsent(name, n -> new Row(unit));
        (ours ? row.ours : row.theirs).add(value);
    }

    /** Adds the ratio of two of our own figures, which is checked even without a peer. */
    public void addQuotient(String name, String unit, String dividend, String divisor) {
        add(name, unit, true, ourMedian(dividend) / ourMedian(divisor));
        quotients.add(name);
    }

    private double ourMedian(String name) {
        return median(Objects.requireNonNull(rows.get(name), name).ours);
    }

    private @Nullable Target target(String name, Row row) {
        Target target = targets.get(name);
        if (target == null || !row.theirs.isEmpty() || quotients.contains(name)) {
            return target;
        }
        if (!alone) {
            return null;
        }
        return row.unit.startsWith("/s") ? target.dividedBy(slowness) : target;
    }

    private static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted(Comparator.naturalOrder()).toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1
                ? sorted.get(middle)
                : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    private static String text(double value) {
        String format = Math.abs(value) >= 100 ? "%,.0f" : Math.abs(value) >= 10 ? "%.1f" : "%.2f";
        return String.format(Locale.ROOT, format, value);
    }

    /** The results as a Markdown table. */
    public String table(String theirName) {
        StringBuilder table =
                new StringBuilder(
                        "| figure | Jarnetes | "
                                + theirName
                                + " | ratio | must | aim | |\n|---|---|---|---|---|---|---|\n");
        rows.forEach((name, row) -> {
            @Nullable Target target = target(name, row);
            boolean ratio = !row.theirs.isEmpty();
            List<String> cells =
                    Arrays.asList(
                            name + " (" + row.unit + ")",
                            text(median(row.ours)),
                            ratio ? text(median(row.theirs)) : "",
                            ratio ? text(row.value()) : "",
                            target == null ? "" : target.text(target.must),
                            target == null ? "" : target.text(target.aim),
                            target == null ? "" : target.verdict(row.value()));
            table.append("| ").append(String.join(" | ", cells)).append(" |\n");
        });
        return table.toString();
    }

    /** The figures that miss their {@code must}. */
    public List<String> missed() {
        List<String> missed = new ArrayList<>();
        rows.forEach((name, row) -> {
            Target target = target(name, row);
            if (target != null && target.verdict(row.value()).equals("MISSED")) {
                missed.add(name);
            }
        });
        return missed;
    }
}

package io.jarnetes.benchmarks.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The figures of one section. Each is the ratio of two medians, and only that is judged. */
public final class Figures {
    /**
     * @param peer false if both sides are the same program, in a harder and an easier case
     */
    private record Values(
            String unit, String beside, boolean peer, List<Double> ours, List<Double> theirs) {}

    private final Map<String, Values> figures;
    private final String beside;
    private final boolean peer;

    /**
     * @param peer the name of the program on the other side
     */
    public Figures(String peer) {
        this(new LinkedHashMap<>(), peer, true);
    }

    private Figures(Map<String, Values> figures, String beside, boolean peer) {
        this.figures = figures;
        this.beside = beside;
        this.peer = peer;
    }

    /** A view that adds figures with another program on the other side. */
    public Figures beside(String program) {
        return new Figures(figures, program, true);
    }

    /** A view that adds figures whose other side is the same program in an easier case. */
    public Figures besideItself(String easierCase) {
        return new Figures(figures, easierCase, false);
    }

    /** Adds the value of one side in one round. */
    public void add(String name, String unit, boolean ours, double value) {
        Values values =
                figures.computeIfAbsent(
                        name,
                        _ -> new Values(unit, beside, peer, new ArrayList<>(), new ArrayList<>()));
        (ours ? values.ours : values.theirs).add(value);
    }

    /** Adds a figure that compares our values of two others. */
    public void addQuotient(String name, String dividend, String divisor) {
        Values above = Objects.requireNonNull(figures.get(dividend), dividend);
        Values below = Objects.requireNonNull(figures.get(divisor), divisor);
        figures.put(name, new Values(above.unit, "our " + divisor, false, above.ours, below.ours));
    }

    /** A Markdown table; empty without figures. */
    public String table(Map<String, Target> targets) {
        return figures.isEmpty()
                ? ""
                : Row.HEADER + rows(targets).map(Row::line).collect(Collectors.joining());
    }

    /** The figures that miss their must. That includes those which lack a side. */
    public List<String> missed(Map<String, Target> targets) {
        return rows(targets)
                .filter(row -> row.verdict().contains(Target.MISSED))
                .map(Row::name)
                .toList();
    }

    private Stream<Row> rows(Map<String, Target> targets) {
        return figures.entrySet().stream()
                .map(each -> row(each.getKey(), each.getValue(), targets.get(each.getKey())));
    }

    private static Row row(String name, Values values, @Nullable Target target) {
        double ratio = median(values.ours) / median(values.theirs);
        StringJoiner verdict = new StringJoiner(", ");
        String limits = "";
        if (target != null) {
            limits =
                    (target.more() ? "≥ " : "≤ ") + text(target.must()) + ", " + text(target.aim());
            verdict.add(target.verdict(ratio));
        }
        boolean moreIsBetter = values.unit.contains("/s") || name.endsWith(".delivered");
        if (values.peer && (moreIsBetter ? ratio < 1 : ratio > 1) && !text(ratio).equals(text(1))) {
            verdict.add(Row.WORSE);
        }
        return new Row(
                name,
                values.unit,
                withRange(values.ours),
                withRange(values.theirs),
                values.beside,
                text(ratio),
                limits,
                verdict.toString());
    }

    private static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int size = sorted.size();
        return size == 0 ? Double.NaN : (sorted.get((size - 1) / 2) + sorted.get(size / 2)) / 2;
    }

    private static String withRange(List<Double> values) {
        String median = text(median(values));
        return values.size() < 2
                ? median
                : "%s (%s–%s)"
                        .formatted(
                                median,
                                text(Collections.min(values)),
                                text(Collections.max(values)));
    }

    private static String text(double value) {
        String format = value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : "%.2f";
        return Double.isFinite(value) ? String.format(Locale.ROOT, format, value) : "none";
    }
}

package io.jarnetes.benchmarks.report;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** RESULTS.md: the {@link Headline}, the machine and the method, and all sections in order. */
public final class Page {
    private static final String NOT_MEASURED = "Not measured.";
    private static final String FAILED =
            "**The measurement failed**, so figures are missing or have fewer rounds.";
    private static final String NO_HEADLINE = "`" + Headline.COMMAND + "` hasn't been run.";
    private static final Pattern HEADLINE =
            Pattern.compile("(?s)\\A# Benchmark results\n\n(.*?)\n\nThe tables below ");
    private static final Pattern MACHINE = Pattern.compile("(?m)^- Machine (\\d+): (.*)\\.$");
    private static final Pattern ORIGIN =
            Pattern.compile("^`hack/bench[^`]*` on machine (\\d+), (.*)\\s*");

    @SuppressWarnings("InlineFormatString") // too long for a method
    private static final String TOP =
            """
            # Benchmark results

            %s

            The tables below mark each figure in which Jarnetes is behind with `worse` (%d in all), \
            and each that misses our own limit with `MISSED` (%d).%s

            ## Machine and method

            `hack/bench` writes this page; don't edit it by hand. \
            [Performance](../../docs/dev/performance.md#benchmarks) says how to run it. The sections \
            come from different runs, so compare figures only within one. Each names its commit, \
            and one of these machines:

            %s
            The method is the same in all sections:

            - Jarnetes and a baseline are measured in the same run. The baseline is upstream's \
            program wherever there is one. A few figures \
            compare a program with itself in an easier case.
            - A cell has the median of all rounds, and then their range. A cell without a range is a \
            single measurement.
            - Only ratios are judged. [targets.tsv](targets.tsv) gives a figure a limit, which \
            `--check` enforces, and a stricter goal.
            - Our programs run with the JVM flags and start-up caches of their launchers. The load \
            generator shares the processors with the servers. Memory is the sum of the processes' \
            resident sets, mapped files included.
            - Upstream's control plane is etcd, kube-apiserver, kube-controller-manager and \
            kube-scheduler with the flags of `up --print-commands`, so it stores JSON, too. Its \
            clients' rate limits are lifted, because ours have none.
            - Both control planes have our simulated nodes. Their CPU time and memory count only on \
            our side, as does the creation of certificates.
            """;

    private record Measurement(Origin origin, String body) {}

    private final Map<Section, Measurement> sections = new EnumMap<>(Section.class);
    private String headline;

    /**
     * @param text the page so far; may be empty
     */
    public Page(String text) {
        Matcher top = HEADLINE.matcher(text);
        headline = top.find() ? top.group(1) : NO_HEADLINE;
        Map<String, String> machines = new HashMap<>();
        MACHINE.matcher(text).results().forEach(each -> machines.put(each.group(1), each.group(2)));
        for (Section section : Section.values()) {
            String[] halves = text.split(Pattern.quote(heading(section)), 2);
            String written = halves.length < 2 ? "" : halves[1].split("\n## ", 2)[0].strip();
            Matcher origin = ORIGIN.matcher(written);
            if (origin.find()) {
                String machine = machines.getOrDefault(origin.group(1), "unknown");
                sections.put(
                        section,
                        new Measurement(
                                new Origin(machine, origin.group(2)),
                                written.substring(origin.end())));
            }
        }
    }

    private static String heading(Section section) {
        return "\n## " + section.heading() + "\n\n";
    }

    /** Replaces one section, and leaves the headline as it is. */
    public void put(Section section, Origin origin, String body, boolean failed) {
        sections.put(section, new Measurement(origin, (failed ? FAILED + "\n\n" : "") + body));
    }

    void putHeadline(String text) {
        headline = text;
    }

    public String text() {
        List<Row> rows = sections.values().stream().flatMap(each -> Row.in(each.body)).toList();
        List<String> machines =
                sections.values().stream().map(each -> each.origin.machine()).distinct().toList();
        StringBuilder page =
                new StringBuilder(
                        TOP.formatted(
                                headline,
                                count(rows, Row.WORSE),
                                count(rows, Target.MISSED),
                                incomplete(),
                                numbered(machines)));
        for (Section section : Section.values()) {
            if (sections.containsKey(section) || Section.published().contains(section)) {
                page.append(heading(section)).append(text(section, machines)).append('\n');
            }
        }
        return page.toString();
    }

    private String text(Section section, List<String> machines) {
        Measurement measured = sections.get(section);
        if (measured == null) {
            return NOT_MEASURED;
        }
        int machine = machines.indexOf(measured.origin.machine()) + 1;
        return "`%s` on machine %d, %s\n\n%s"
                .formatted(
                        section.command(), machine, measured.origin.circumstances(), measured.body)
                .strip();
    }

    private static long count(List<Row> rows, String verdict) {
        return rows.stream().filter(row -> row.verdict().contains(verdict)).count();
    }

    private String incomplete() {
        String headings =
                Section.published().stream()
                        .filter(section -> {
                            Measurement measured = sections.get(section);
                            return measured == null || measured.body.contains(FAILED);
                        })
                        .map(Section::heading)
                        .collect(Collectors.joining("; "));
        return headings.isEmpty() ? "" : "\n\n**Failed or not measured:** " + headings + ".";
    }

    private static String numbered(List<String> machines) {
        return IntStream.range(0, machines.size())
                .mapToObj(index -> "- Machine " + (index + 1) + ": " + machines.get(index) + ".\n")
                .collect(Collectors.joining());
    }
}

package io.jarnetes.bench.report;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** RESULTS.md: a summary of ten rows, the machine and the method, and all sections in order. */
public final class Page {
    private static final String NOT_MEASURED = "Not measured.";
    private static final String FAILED =
            "**The measurement failed**, so figures are missing or have fewer rounds.";
    private static final Pattern RUN = Pattern.compile("(?m)^- Run (\\d+): (.*)");
    private static final Pattern ORIGIN = Pattern.compile("^`hack/bench[^`]*`, run (\\d+)\\.\\s*");
    private static final Pattern FIGURE = Pattern.compile("\\{(.*?)}");

    @SuppressWarnings("InlineFormatString") // too long for a method
    private static final String TOP =
            """
            # Benchmark results

            | what | Jarnetes | upstream | upstream's version |
            |---|---|---|---|
            | Time to start a new control plane | {startup.fresh} |
            | Memory of an idle control plane | {idle.up.rss} |
            | Pods that become ready, of 3,000 on 100 nodes | {pods.rate} |
            | Time to restart with many CRDs, until one is served | {definitions.restart.served} |
            | Pods that the API server creates | {apiserver.create.pod.rate} |
            | Puts to three etcd members from Go clients | {go.put.rate} |
            | Time to replace a failed etcd leader | {cluster.failover} |
            | Memory of one etcd member | {cluster.one.rss} |
            | Renewals of etcd leases over a network | {network.renew.rate} |
            | Time for one call of etcdctl | {etcdctl.get} |

            These figures come from full runs. Where several versions of upstream were measured, \
            the row has the fastest. \
            The tables below mark each figure in which Jarnetes is behind with `worse` (%d in all), \
            and each that misses our own limit with `MISSED` (%d).%s

            ## Machine and method

            `hack/bench` writes this page; don't edit it by hand. \
            [Performance](../../docs/dev/performance.md#benchmarks) says how to run it. Each section \
            names the run that measured it:

            %s
            The method is the same in all sections:

            - Jarnetes and a baseline are measured in the same run. The baseline is upstream's \
            program wherever there is one, and otherwise a fixed earlier commit of Jarnetes. A few \
            figures compare a program with itself in an easier case.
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

    /**
     * @param conditions the machine, the date and the size of the run
     */
    private record Measurement(String conditions, String body) {}

    private final Map<Section, Measurement> sections = new EnumMap<>(Section.class);

    /**
     * @param text the page so far; may be empty
     */
    public Page(String text) {
        Map<String, String> runs = new HashMap<>();
        RUN.matcher(text).results().forEach(run -> runs.put(run.group(1), run.group(2)));
        for (Section section : Section.values()) {
            String[] halves = text.split(Pattern.quote(heading(section)), 2);
            String written = halves.length < 2 ? "" : halves[1].split("\n## ", 2)[0].strip();
            Matcher origin = ORIGIN.matcher(written);
            if (origin.find()) {
                String conditions = runs.getOrDefault(origin.group(1), "unknown conditions.");
                sections.put(section, new Measurement(conditions, written.substring(origin.end())));
            }
        }
    }

    private static String heading(Section section) {
        return "\n## " + section.heading() + "\n\n";
    }

    /**
     * Replaces one section.
     *
     * @param conditions one line with the machine, the date and the size of the run
     */
    public void put(Section section, String conditions, String body, boolean failed) {
        sections.put(section, new Measurement(conditions, (failed ? FAILED + "\n\n" : "") + body));
    }

    public String text() {
        List<Row> rows = sections.values().stream().flatMap(each -> Row.in(each.body)).toList();
        List<String> runs =
                sections.values().stream().map(Measurement::conditions).distinct().toList();
        String top =
                TOP.formatted(
                        count(rows, Row.WORSE),
                        count(rows, Target.MISSED),
                        incomplete(),
                        numbered(runs));
        StringBuilder page =
                new StringBuilder(FIGURE.matcher(top).replaceAll(name -> summary(name.group(1))));
        for (Section section : Section.values()) {
            page.append(heading(section)).append(text(section, runs)).append('\n');
        }
        return page.toString();
    }

    private String text(Section section, List<String> runs) {
        Measurement measured = sections.get(section);
        if (measured == null) {
            return NOT_MEASURED;
        }
        int run = runs.indexOf(measured.conditions) + 1;
        return ("`" + section.command() + "`, run " + run + ".\n\n" + measured.body).strip();
    }

    /** The few rounds of a short run vary too much for a headline. */
    private String summary(String name) {
        return sections.values().stream()
                .filter(each -> !each.conditions.matches(".*`--(short|smoke)`.*"))
                .flatMap(each -> Row.in(each.body))
                .filter(row -> row.name().equals(name))
                .map(Row::medians)
                .findFirst()
                .orElse("no full run | no full run | none");
    }

    private static long count(List<Row> rows, String verdict) {
        return rows.stream().filter(row -> row.verdict().contains(verdict)).count();
    }

    private String incomplete() {
        String headings =
                Stream.of(Section.values())
                        .filter(section -> {
                            Measurement measured = sections.get(section);
                            return measured == null || measured.body.contains(FAILED);
                        })
                        .map(Section::heading)
                        .collect(Collectors.joining("; "));
        return headings.isEmpty() ? "" : "\n\n**Failed or not measured:** " + headings + ".";
    }

    private static String numbered(List<String> runs) {
        return IntStream.range(0, runs.size())
                .mapToObj(index -> "- Run " + (index + 1) + ": " + runs.get(index) + "\n")
                .collect(Collectors.joining());
    }
}

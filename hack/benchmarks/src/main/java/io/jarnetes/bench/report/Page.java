package io.jarnetes.bench.report;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** RESULTS.md: a summary of ten lines, the machine and the method, and all sections in order. */
public final class Page {
    private static final String NOT_MEASURED = "Not measured.";
    private static final String FAILED =
            "**The measurement failed**, so figures are missing or have fewer rounds.";
    private static final Pattern CONDITIONS = Pattern.compile("^`hack/bench[^`]*` on (.*)");
    private static final Pattern FIGURE = Pattern.compile("\\{(.*?)}");

    @SuppressWarnings("InlineFormatString") // too long for a method
    private static final String TOP =
            """
            # Measured

            Each figure is ours against upstream's, with their ratio in parentheses.

            1. **Start of a control plane:** {startup.fresh}; a restart {startup.restart}.
            2. **Idle:** {idle.up.rss}, and {idle.up}.
            3. **Pods that become ready:** 3,000 on 100 nodes {pods.rate}, with {pods.cpu}; \
            on 1,000 nodes {scheduler.rate}.
            4. **Restart with many definitions, until one is served:** {definitions.restart.served}.
            5. **API server:** creates Pods at {apiserver.create.pod.rate}, and lists them in \
            {apiserver.list.pods.json.time}.
            6. **Puts to etcd:** one member {cluster.one.put.100.rate}; three \
            {cluster.three.put.100.rate}, and from clients in Go {go.put.rate}.
            7. **One call of etcdctl:** {etcdctl.get}.
            8. **Worse than the other side:** %s.
            9. **Limits missed:** %s.
            10. **Failed or not measured:** %s.

            ## Machine and method

            %s`hack/bench` writes this page; don't edit it by hand. \
            [Commands](../../docs/reference/commands.md#benchmarks) describes its flags.

            - Both sides of a figure are measured in the same run. The other side is upstream's \
            program wherever there is one, and otherwise a fixed earlier commit of Jarnetes. A few \
            figures compare a program with itself in an easier case.
            - A cell has the median of all rounds, and then their range. A cell without a range is a \
            single measurement.
            - Only ratios are judged. [targets.tsv](targets.tsv) has the limits: a must that \
            `--check` enforces, and an aim.
            - Our programs run with the JVM flags and start-up caches of their launchers. The load \
            generator shares the processors with the servers. Memory is the sum of the processes' \
            resident sets, mapped files included.
            - Upstream's control plane is etcd, kube-apiserver, kube-controller-manager and \
            kube-scheduler with the flags of `up --print-commands`, so it stores JSON, too. Its \
            clients' rate limits are lifted, because ours have none.
            - Both control planes have our simulated nodes. Their CPU time and memory count only on \
            our side, as does the creation of certificates.
            """;

    private final Map<Section, String> sections = new EnumMap<>(Section.class);

    /**
     * @param text the page so far; may be empty
     */
    public Page(String text) {
        for (Section section : Section.values()) {
            String[] halves = text.split(Pattern.quote(heading(section)), 2);
            sections.put(
                    section,
                    halves.length < 2 ? NOT_MEASURED : halves[1].split("\n## ", 2)[0].strip());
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
        String first = "`" + section.command() + "` on " + conditions + "\n\n";
        sections.put(section, (first + (failed ? FAILED + "\n\n" : "") + body).strip());
    }

    public String text() {
        List<Row> rows = sections.values().stream().flatMap(Row::in).toList();
        String top =
                TOP.formatted(
                        marked(rows, Row.WORSE),
                        marked(rows, Target.MISSED),
                        incomplete(),
                        conditions());
        StringBuilder page =
                new StringBuilder(
                        FIGURE.matcher(top).replaceAll(name -> brief(rows, name.group(1))));
        sections.forEach(
                (section, text) -> page.append(heading(section)).append(text).append('\n'));
        return page.toString();
    }

    private static String brief(List<Row> rows, String name) {
        return rows.stream()
                .filter(row -> row.name().equals(name))
                .map(Row::brief)
                .findFirst()
                .orElse("(not measured)");
    }

    private static String marked(List<Row> rows, String verdict) {
        return list(
                rows.stream()
                        .filter(row -> row.verdict().contains(verdict))
                        .map(row -> "`" + row.name() + "` " + row.ratio()));
    }

    private String incomplete() {
        return list(
                sections.entrySet().stream()
                        .filter(each ->
                                each.getValue().equals(NOT_MEASURED)
                                        || each.getValue().contains(FAILED))
                        .map(each -> each.getKey().heading()));
    }

    private String conditions() {
        return sections.values().stream()
                .flatMap(text -> CONDITIONS.matcher(text).results())
                .map(found -> "Measured on " + found.group(1) + "\n\n")
                .distinct()
                .collect(Collectors.joining());
    }

    private static String list(Stream<String> items) {
        String text = items.collect(Collectors.joining("; "));
        return text.isEmpty() ? "none" : text;
    }
}

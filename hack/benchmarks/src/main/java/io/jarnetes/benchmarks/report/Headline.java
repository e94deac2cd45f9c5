package io.jarnetes.benchmarks.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The table at the top of RESULTS.md. It is written only as a whole, by {@code hack/bench
 * headline}, so that its rows never come from different runs.
 */
public final class Headline {
    public static final String COMMAND = "hack/bench headline";

    @SuppressWarnings("InlineFormatString") // too long for a method
    private static final String TEXT =
            """
            | what | Jarnetes | upstream | upstream's version | ratio | verdict |
            |---|---|---|---|---|---|
            %s
            All rows come from one run of `%s` on %s, %s

            All rows but one have three members. The control planes have the defaults of `up`, which \
            include TLS. The last four rows measure etcd alone, as three processes without TLS. Where \
            several versions of upstream were measured, the row has the fastest.\
            """;

    private record Line(Section section, String figure, String what) {}

    private static final List<Line> LINES =
            List.of(
                    new Line(Section.STARTUP, "startup.fresh", "Time to start a new control plane"),
                    new Line(Section.IDLE, "idle.up.rss", "Memory of an idle control plane"),
                    new Line(
                            Section.PODS_WITH_THREE,
                            "pods.three.rate",
                            "Pods that become ready, of 3,000 on 100 nodes"),
                    new Line(Section.PODS, "pods.rate", "The same with one member of etcd"),
                    new Line(
                            Section.DEFINITIONS,
                            "definitions.restart.served",
                            "Time to restart with many CRDs, until one is served"),
                    new Line(Section.ETCDCTL, "etcdctl.get.tls", "Time for one call of etcdctl"),
                    new Line(Section.GO_CLIENT, "go.put.rate", "Puts to etcd from Go clients"),
                    new Line(
                            Section.FAILOVER,
                            "cluster.failover",
                            "Time to replace a failed etcd leader"),
                    new Line(Section.THREE, "cluster.three.rss", "Memory of etcd"),
                    new Line(
                            Section.RENEWALS,
                            "network.renew.rate",
                            "Renewals of etcd leases over a network"));

    private Headline() {}

    /** The sections that have the table's figures. */
    public static List<Section> sections() {
        return LINES.stream().map(Line::section).toList();
    }

    /**
     * @param tables of the sections that the run has measured without a failure
     */
    static boolean isComplete(Map<Section, String> tables) {
        return LINES.stream().allMatch(line -> row(line, tables).isPresent());
    }

    static String text(Origin origin, Map<Section, String> tables) {
        String rows = LINES.stream().map(line -> text(line, tables)).collect(Collectors.joining());
        return TEXT.formatted(rows, COMMAND, origin.machine(), origin.circumstances());
    }

    private static String text(Line line, Map<Section, String> tables) {
        String cells =
                row(line, tables)
                        .map(Row::summary)
                        .orElse("none | none | none | none | the measurement failed");
        return "| " + line.what + " | " + cells + " |\n";
    }

    private static Optional<Row> row(Line line, Map<Section, String> tables) {
        return Row.in(tables.getOrDefault(line.section, ""))
                .filter(row -> row.name().equals(line.figure))
                .findFirst();
    }
}

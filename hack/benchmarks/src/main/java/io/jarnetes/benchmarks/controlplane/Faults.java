package io.jarnetes.benchmarks.controlplane;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Counts what has gone wrong in a cluster, from its Events and metrics, so that a short fault shows
 * too.
 */
final class Faults {
    private static final Pattern WRITES =
            Pattern.compile(
                    "(?m)^apiserver_request_(?:terminations_)?total\\{code=\"(\\d+)\".*verb=\"(?:POST|PUT|PATCH|APPLY|DELETE)\".*} (\\S+)$");

    private final PatientClient api;
    private final int nodes;
    private final double refusedAtStart;

    Faults(PatientClient api, int nodes) throws IOException, InterruptedException {
        this.api = api;
        this.nodes = nodes;
        refusedAtStart = refusedWrites(api.require("GET", "/metrics", ""));
    }

    void addFailedWrites(LargeFigures figures, String prefix) {
        figures.beside(
                prefix + "writes.failed",
                "writes",
                api.failedWrites.doubleValue(),
                "the benchmark's writes",
                api.writes.doubleValue());
    }

    /** Adds the numbers since the cluster became ready. */
    void addTo(LargeFigures figures, String prefix) throws IOException, InterruptedException {
        addFailedWrites(figures, prefix);
        String metrics = api.require("GET", "/metrics", "");
        figures.beside(
                prefix + "writes.refused",
                "writes",
                refusedWrites(metrics) - refusedAtStart,
                "all clients' writes",
                writes(metrics, "..."));
        figures.beside(
                prefix + "leases.lost",
                "Leases",
                lostLeases(),
                "the leaders' Leases",
                UpstreamCluster.CLIENTS.size());
        figures.beside(prefix + "nodes.unready", "nodes", everUnready().size(), "all nodes", nodes);
    }

    /** Each component wins one election at its start, and another after each lost Lease. */
    int lostLeases() throws IOException, InterruptedException {
        int elections =
                events("kube-system", "LeaderElection")
                        .mapToInt(event -> event.path("count").asInt(1))
                        .sum();
        return elections - UpstreamCluster.CLIENTS.size();
    }

    /**
     * A full server answers 403. Conflicts and missing objects are part of a controller's usual
     * work.
     */
    static double refusedWrites(String metrics) {
        return writes(metrics, "403|429|5..");
    }

    private static double writes(String metrics, String codes) {
        return WRITES.matcher(metrics)
                .results()
                .filter(series -> series.group(1).matches(codes))
                // A request that is dropped with 429 is in both families.
                .filter(series -> !series.group().contains("terminations_total{code=\"429"))
                .mapToDouble(series -> Double.parseDouble(series.group(2)))
                .sum();
    }

    /** The nodes that were unready at some time, as after the end of their Lease. */
    List<String> everUnready() throws IOException, InterruptedException {
        return events("default", "NodeNotReady")
                .map(event -> event.at("/involvedObject/name").asString(""))
                .distinct()
                .toList();
    }

    private Stream<JsonNode> events(String namespace, String reason)
            throws IOException, InterruptedException {
        return api.get(
                        "/api/v1/namespaces/"
                                + namespace
                                + "/events?fieldSelector=reason%3D"
                                + reason)
                .path("items")
                .valueStream();
    }
}

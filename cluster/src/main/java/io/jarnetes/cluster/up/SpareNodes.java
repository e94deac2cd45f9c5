package io.jarnetes.cluster.up;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.pki.PkiDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reports the Nodes of an earlier start or a backup that this start doesn't run. They aren't
 * deleted, because the user may just have forgotten a flag, and would lose their labels and Pods.
 */
final class SpareNodes {

    private SpareNodes() {}

    /**
     * @param copied whether the cluster has just begun as a backup, so that no kubelet has joined
     *     it
     */
    static Optional<String> notice(CommandLines lines, PkiDirectory pki, boolean copied) {
        ClusterSpec options = lines.spec();
        List<String> own =
                Stream.concat(
                                lines.simulatedNodes().stream(),
                                options.workers().all().stream().map(Worker::name))
                        .toList();
        // With real workers, anybody may have brought a kubelet.
        Predicate<String> mayRun =
                name -> own.contains(name) || (options.workers().enabled() && !copied);
        try (ApiProbe api = ApiProbe.administrator(lines.apiserverUrl(), pki, ApiProbe.STARTING)) {
            return api.get("/api/v1/nodes")
                    .flatMap(list -> notice(options, mayRun, JsonMapper.shared().readTree(list)));
        }
    }

    static Optional<String> notice(ClusterSpec options, Predicate<String> mayRun, JsonNode list) {
        if (options.components().apiOnly()) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>();
        String spare = names(list, node -> isSpare(options, node));
        if (!spare.isEmpty()) {
            lines.add(
                    "the cluster has Nodes that this start doesn't run; start with more %s, or give them up with their labels and Pods: kubectl delete node %s"
                            .formatted(
                                    options.workers().enabled() ? "--workers" : "--nodes", spare));
        }
        String foreign = names(list, node -> !isSpare(options, node) && !mayRun.test(name(node)));
        if (!foreign.isEmpty()) {
            lines.add(
                    "Warning: nothing runs these Nodes here, so their Pods don't run, and new Pods that are scheduled there stay Pending; to give them up with their labels and Pods: kubectl delete node "
                            + foreign);
        }
        return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", lines));
    }

    /** A backup may have any text as a name, and the user pastes these. */
    private static String names(JsonNode list, Predicate<JsonNode> chosen) {
        List<String> names =
                list.path("items").valueStream().filter(chosen).map(SpareNodes::name).toList();
        return names.isEmpty() ? "" : ShellSyntax.current().line(names);
    }

    private static boolean isSpare(ClusterSpec options, JsonNode node) {
        String name = name(node);
        if (options.workers().containers() > 0) {
            return name.matches("worker-\\d+")
                    && options.workers().all().stream()
                            .noneMatch(worker -> worker.name().equals(name));
        }
        return node.at("/metadata/labels").has("jarnetes.io/simulated")
                && name.matches("node-\\d{1,9}")
                && Integer.parseInt(name.substring("node-".length())) >= options.nodes();
    }

    private static String name(JsonNode node) {
        return node.at("/metadata/name").asString("");
    }
}

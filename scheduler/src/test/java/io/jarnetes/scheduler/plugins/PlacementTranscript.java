package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubeclient.Command;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Profile;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Verdict;
import io.jarnetes.scheduler.framework.Volumes;
import io.jarnetes.tests.support.Transcripts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the placement of one more pod on nodes with pods.
 *
 * <ul>
 *   <li>{@code cluster}: starts with an empty cluster; {@code namespace other {labels}}: adds one
 *   <li>{@code node a {object}}: adds a node with 4 cores, 8 GiB and room for 10 pods, and these
 *       fields
 *   <li>{@code pod p a {object}}: adds a pod on a node
 *   <li>{@code nominated p a {object}}: adds a waiting pod with a node reserved for it
 *   <li>{@code claim c {object}}, {@code volume v {object}}, {@code class k {object}}: add these,
 *       as do {@code driver}, {@code csinode}, {@code capacity} and {@code attachment}
 *   <li>{@code siblings {selector}}: sets the pods from which the next pods are spread by default
 *   <li>{@code filter {object}}: prints each filter's verdict of each node for this pod
 *   <li>{@code score Plugin {object}}: prints the plugin's score of each node
 *   <li>{@code place {object}}: prints the chosen node, or the message of the event
 * </ul>
 */
final class PlacementTranscript implements Transcripts.Interpreter {

    private final Map<String, NodeInfo> nodes = new LinkedHashMap<>();
    private final Map<String, Map<String, String>> namespaces = new LinkedHashMap<>();
    private final Map<String, List<PodInfo>> nominated = new LinkedHashMap<>();
    private final Map<Resource, Map<String, KubeObject>> storage = new LinkedHashMap<>();
    private LabelSelector siblings = LabelSelector.EVERYTHING;

    @Override
    public List<String> run(String line) {
        Command command = Command.of(line);
        String name = command.word(0);
        switch (command.verb()) {
            case "cluster" -> {
                nodes.clear();
                namespaces.clear();
                nominated.clear();
                storage.clear();
                siblings = LabelSelector.EVERYTHING;
                namespaces.put("ns", Map.of());
            }
            case "namespace" -> namespaces.put(name, Trees.map(command.body()));
            case "siblings" -> siblings = LabelSelector.of(command.body());
            case "node" -> node(name, command.body());
            case "pod" ->
                    nodes.computeIfPresent(
                            command.word(1), (node, info) -> info.with(pod(name, command.body())));
            case "claim" -> store(Resource.PERSISTENT_VOLUME_CLAIMS, CLAIM, command);
            case "volume" -> store(Resource.PERSISTENT_VOLUMES, VOLUME, command);
            case "class" -> store(Resource.STORAGE_CLASSES, "{}", command);
            case "driver" -> store(Resource.CSI_DRIVERS, "{}", command);
            case "csinode" -> store(Resource.CSI_NODES, "{}", command);
            case "capacity" -> store(Resource.CSI_STORAGE_CAPACITIES, "{}", command);
            case "attachment" -> store(Resource.VOLUME_ATTACHMENTS, "{}", command);
            case "nominated" ->
                    nominated
                            .computeIfAbsent(command.word(1), node -> new ArrayList<>())
                            .add(pod(name, command.body()));
            case "filter" -> {
                return filter(pod("new", command.body()));
            }
            case "score" -> {
                return score(name, pod("new", command.body()));
            }
            case "place" -> {
                return place(pod("new", command.body()));
            }
            default -> throw command.unknown();
        }
        return List.of();
    }

    private Snapshot snapshot() {
        return new Snapshot(
                List.copyOf(nodes.values()),
                namespaces,
                new Volumes(storage),
                List.of(),
                nominated,
                siblings);
    }

    private static final String CLAIM =
            "{'spec': {'accessModes': ['ReadWriteOnce'], 'storageClassName': 'late', 'resources':"
                    + " {'requests': {'storage': '1Gi'}}}}";
    private static final String VOLUME =
            "{'spec': {'accessModes': ['ReadWriteOnce'], 'storageClassName': 'late', 'capacity':"
                    + " {'storage': '1Gi'}}, 'status': {'phase': 'Available'}}";

    private void store(Resource resource, String base, Command command) {
        String name = command.word(0);
        String namespace = resource.namespaced() ? "ns" : "";
        KubeObject named =
                TestObjects.with(
                        TestObjects.object(base),
                        "{'metadata': {'name': '%s', 'namespace': '%s', 'uid': 'uid-%s'}}"
                                .formatted(name, namespace, name));
        storage.computeIfAbsent(resource, _ -> new LinkedHashMap<>())
                .put(named.key(), TestObjects.merged(named, command.body()));
    }

    private void node(String name, ObjectNode more) {
        KubeObject node =
                KubeObject.of(
                        Json.of(
                                "metadata",
                                Json.of(
                                        "name",
                                        name,
                                        "labels",
                                        Json.of("kubernetes.io/hostname", name)),
                                "status",
                                Json.of(
                                        "allocatable",
                                        Json.of("cpu", "4", "memory", "8Gi", "pods", "10"))));
        nodes.put(name, NodeInfo.of(TestObjects.merged(node, more), List.of()));
    }

    private static PodInfo pod(String name, ObjectNode more) {
        KubeObject pod = TestObjects.with(TestObjects.pod(name), "{'spec': {'nodeName': null}}");
        return PodInfo.of(TestObjects.merged(pod, more));
    }

    private List<String> filter(PodInfo pod) {
        List<String> out = new ArrayList<>();
        for (FilterPlugin plugin : DefaultPlugins.profile().filters()) {
            String refusal = plugin.refuse(pod, snapshot());
            if (refusal != null) {
                out.add(plugin.name() + ": " + refusal);
                continue;
            }
            FilterPlugin.NodeFilter filter = plugin.prepare(pod, snapshot());
            for (NodeInfo node : nodes.values()) {
                Verdict verdict = filter == null ? Verdict.FITS : filter.test(node);
                if (!verdict.fits()) {
                    out.add(
                            "%s: %s: %s%s"
                                    .formatted(
                                            node.name(),
                                            plugin.name(),
                                            String.join(", ", verdict.reasons()),
                                            verdict.resolvable() ? "" : " (unresolvable)"));
                }
            }
        }
        return out.isEmpty() ? List.of("all fit") : out;
    }

    private List<String> score(String name, PodInfo pod) {
        for (Profile.Weighted weighted : DefaultPlugins.profile().scores()) {
            if (weighted.plugin().name().equals(name)) {
                long[] scores =
                        weighted.plugin().score(pod, List.copyOf(nodes.values()), snapshot());
                return List.of(
                        scores == null
                                ? "skipped"
                                : Arrays.toString(scores) + " x" + weighted.weight());
            }
        }
        throw new IllegalArgumentException("no such plugin: " + name);
    }

    private List<String> place(PodInfo pod) {
        Profile.Placement placement =
                DefaultPlugins.profile().place(pod, snapshot(), 0, new SplittableRandom(1));
        NodeInfo node = placement.node();
        return List.of(node == null ? placement.diagnosis().message(nodes.size()) : node.name());
    }
}

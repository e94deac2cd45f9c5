package io.jarnetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.FakeApiServer;
import io.jarnetes.kubeclient.FakeCluster;
import io.jarnetes.kubeclient.FakeStore;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Whole nodes with a fake apiserver. */
class SimulatedNodesTest {
    /** Enough for the containers of a deleted pod to stop. */
    private static final Duration STOPPING = Duration.ofSeconds(1);

    private final FakeCluster cluster =
            new FakeCluster(
                    1,
                    List.of(Resource.PODS, Resource.NODES, Resource.LEASES, Resource.CONFIG_MAPS));
    private final FakeStore store = cluster.store();
    private final FakeApiServer server = cluster.server();
    private final List<SimulatedNodes> running = new ArrayList<>();

    private SimulatedNodes start(String... names) {
        List<SimulatedNodesConfig.SimulatedNode> nodes = new ArrayList<>();
        for (String name : names) {
            nodes.add(new SimulatedNodesConfig.SimulatedNode(name, nodes.size(), server.config()));
        }
        return start(new SimulatedNodesConfig(nodes, "v9.8.7", null, new Simulation(true)));
    }

    private SimulatedNodes start(SimulatedNodesConfig config) {
        try {
            SimulatedNodes started = SimulatedNodes.start(config, cluster.time(), Log.none());
            running.add(started);
            cluster.follow(started.supervisor());
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterEach
    void close() {
        running.forEach(SimulatedNodes::close);
        cluster.close();
    }

    private void pod(String name, String node, String more) {
        store.put(
                Resource.PODS,
                KubeObject.of(
                        TestObjects.yaml(
                                ("{metadata: {namespace: ns, name: %s}, spec: {nodeName: %s,"
                                                + " containers: [{name: c, image: nginx}]},"
                                                + " status: {phase: Pending}%s}")
                                        .formatted(name, node, more))));
    }

    private KubeObject pod(String name) {
        return store.get(Resource.PODS, "ns", name);
    }

    private boolean runs(String name) {
        return pod(name).text("status", "phase").equals("Running");
    }

    @Test
    void volumesAreSimulatedIfConfigured() {
        SimulatedNodesConfig.SimulatedNode node =
                new SimulatedNodesConfig.SimulatedNode("a", 0, server.config());
        start(new SimulatedNodesConfig(List.of(node), "v1", server.config(), new Simulation(true)));
        cluster.until(
                "the default StorageClass",
                () -> store.find(Resource.STORAGE_CLASSES, "", "standard").isPresent());
    }

    @Test
    void nodesAreMarkedAndSayWhereTheyServeLogs() throws IOException {
        store.put(Resource.NODES, KubeObject.of(TestObjects.yaml("{metadata: {name: old}}")));
        start("old");
        cluster.settle();
        assertThat(store.get(Resource.NODES, "", "old").labels())
                .containsEntry("jarnetes.io/simulated", "true");

        var node = new SimulatedNodesConfig.SimulatedNode("a", 0, server.config());
        var config =
                new SimulatedNodesConfig(
                        List.of(node),
                        "v1",
                        null,
                        new InetSocketAddress("127.0.0.1", 0),
                        true,
                        new Simulation(true));
        start(config);
        cluster.settle();
        JsonNode made = store.get(Resource.NODES, "", "a").tree();
        assertThat(made.at("/metadata/labels/jarnetes.io~1simulated").asString()).isEqualTo("true");
        assertThat(made.at("/spec/taints/0/effect").asString()).isEqualTo("NoSchedule");
        assertThat(made.at("/status/addresses/1/address").asString()).isEqualTo("127.0.0.1");
        new Socket("127.0.0.1", made.at("/status/daemonEndpoints/kubeletEndpoint/Port").asInt())
                .close();
    }

    private static ApiException away() {
        return ApiException.of(500, Json.of("code", 500, "message", "no"));
    }

    @Test
    void aNodeRegistersAndIsReady() {
        SimulatedNodes nodes = start("a", "b");
        cluster.until("the nodes to be ready", () -> nodes.ready().isDone());
        KubeObject node = store.get(Resource.NODES, "", "b");
        assertThat(node.conditionTrue("Ready")).isTrue();
        assertThat(node.text("spec", "podCIDR")).isEqualTo("10.200.1.0/24");
        assertThat(node.text("status", "nodeInfo", "kubeletVersion")).isEqualTo("v9.8.7");
        assertThat(node.label("kubernetes.io/hostname")).isEqualTo("b");
        cluster.until(
                "a Lease for each node",
                () -> store.list(Resource.LEASES, "kube-node-lease").size() == 2);
        KubeObject lease = store.get(Resource.LEASES, "kube-node-lease", "b");
        assertThat(lease.text("spec", "holderIdentity")).isEqualTo("b");
        assertThat(lease.number(0, "spec", "leaseDurationSeconds")).isEqualTo(40);
        assertThat(Trees.text(lease.at("metadata", "ownerReferences").path(0), "uid"))
                .isEqualTo(node.uid());
    }

    @Test
    void nodesBeyondThoseThatStartTogetherRegisterToo() {
        String[] names = IntStream.range(0, 50).mapToObj(i -> "n" + i).toArray(String[]::new);
        SimulatedNodes nodes = start(names);
        cluster.until("the nodes to be ready", () -> nodes.ready().isDone());
        assertThat(store.list(Resource.NODES, ""))
                .extracting(KubeObject::name)
                .containsExactlyInAnyOrder(names);
    }

    /** An existing node keeps its labels and the transition times of its conditions. */
    @Test
    void anExistingNodeKeepsItsLabelsAndTransitionTimes() {
        store.put(
                Resource.NODES,
                KubeObject.of(
                        TestObjects.yaml(
                                "{metadata: {name: a, labels: {mine: x}}, status: {conditions:"
                                        + " [{type: Ready, status: 'True', lastTransitionTime:"
                                        + " '2026-01-01T00:00:00Z'}]}}")));
        SimulatedNodes nodes = start("a");
        cluster.until("the nodes to be ready", () -> nodes.ready().isDone());
        KubeObject node = store.get(Resource.NODES, "", "a");
        assertThat(node.label("mine")).isEqualTo("x");
        assertThat(node.text("status", "nodeInfo", "kubeletVersion")).isEqualTo("v9.8.7");
        assertThat(node.condition("Ready").lastTransitionTime()).isEqualTo("2026-01-01T00:00:00Z");
    }

    /** Patches the status of the Node a, and returns what the node has made of it. */
    private Node advertise(String status) {
        synchronized (store) {
            KubeObject node = store.get(Resource.NODES, "", "a");
            store.put(
                    Resource.NODES,
                    TestObjects.merged(node, TestObjects.yaml("{status: %s}".formatted(status))));
        }
        cluster.settle();
        return new Node(store.get(Resource.NODES, "", "a"));
    }

    @Test
    void allocatableFollowsTheExtendedResourcesOfTheCapacity() {
        start("a");
        cluster.settle();
        for (String status :
                List.of(
                        "{capacity: {example.com/gpu: '1'}}",
                        "{capacity: {example.com/gpu: '4'}}",
                        "{allocatable: {example.com/gpu: '9'}}",
                        "{allocatable: {example.com/gpu: null}}")) {
            Node node = advertise(status);
            assertThat(Trees.text(node.allocatable(), "example.com/gpu"))
                    .as(status)
                    .isNotEmpty()
                    .isEqualTo(Trees.text(node.capacity(), "example.com/gpu"));
        }
        assertThat(advertise("{capacity: {example.com/gpu: null}}").allocatable())
                .isEqualTo(NodeObject.allocatable());
    }

    @Test
    void aRunningPodStaysWhenItsExtendedResourceIsRemoved() {
        start("a");
        cluster.settle();
        advertise("{capacity: {example.com/gpu: '1'}}");
        store.put(
                Resource.PODS,
                KubeObject.of(
                        TestObjects.yaml(
                                """
                                metadata: {namespace: ns, name: train}
                                spec:
                                  nodeName: a
                                  containers:
                                  - {name: c, image: nginx, resources: {requests: {example.com/gpu: '1'}}}
                                status: {phase: Pending}
                                """)));
        cluster.until("the Pod to run", () -> runs("train"));
        advertise("{capacity: {example.com/gpu: null}}");
        assertThat(runs("train")).isTrue();
    }

    @Test
    void theMachineDecidesAboutItsOwnResources() {
        start("a");
        cluster.settle();
        Node node = advertise("{capacity: {hugepages-2Mi: 1Gi}, allocatable: {cpu: '64'}}");
        assertThat(Trees.text(node.allocatable(), "cpu"))
                .as("until the next report")
                .isEqualTo("64");
        node = advertise("{allocatable: {example.com/gpu: '1'}}");
        assertThat(node.capacity()).isEqualTo(NodeObject.capacity());
        assertThat(node.allocatable()).isEqualTo(NodeObject.allocatable());
    }

    @Test
    void aRestartKeepsExtendedResourcesButNotUnknownHugePages() {
        SimulatedNodes first = start("a");
        cluster.settle();
        Node node = advertise("{capacity: {example.com/gpu: '2', hugepages-32Mi: 1Gi}}");
        assertThat(Trees.map(node.allocatable()))
                .containsEntry("hugepages-32Mi", "1Gi")
                .containsEntry("memory", "6886Mi");
        first.close();
        start("a");
        cluster.settle();
        node = new Node(store.get(Resource.NODES, "", "a"));
        assertThat(node.capacity()).isEqualTo(NodeObject.capacity().put("example.com/gpu", "2"));
        assertThat(node.allocatable())
                .isEqualTo(NodeObject.allocatable().put("example.com/gpu", "2"));
    }

    @Test
    void requestsAreRetriedWhileTheApiserverIsUnavailable() {
        AtomicInteger refusals = new AtomicInteger(5);
        server.refuse(ask -> refusals.getAndDecrement() > 0 ? away() : null);
        pod("p", "a", "");
        start("a");
        cluster.until("the pod to run", () -> runs("p"));
        assertThat(store.get(Resource.NODES, "", "a").conditionTrue("Ready")).isTrue();
    }

    @Test
    void aNodeRunsOnlyItsOwnPods() {
        pod("p", "a", "");
        pod("q", "b", "");
        pod("r", "c", "");
        start("a", "b");
        cluster.until("both pods to run", () -> runs("p") && runs("q"));
        assertThat(pod("p").text("status", "podIP")).startsWith("10.200.0.");
        assertThat(pod("q").text("status", "podIP")).startsWith("10.200.1.");
        assertThat(pod("q").text("status", "hostIP"))
                .isEqualTo(
                        Trees.text(
                                store.get(Resource.NODES, "", "b")
                                        .at("status", "addresses")
                                        .path(0),
                                "address"));
        assertThat(pod("r").text("status", "phase")).isEqualTo("Pending");
    }

    @Test
    void aPodWaitsForItsConfigMapThroughARestartOfItsNode() {
        AtomicInteger unauthorized = new AtomicInteger(2);
        server.refuse(ask ->
                ask.resource().equals(Resource.CONFIG_MAPS) && unauthorized.getAndDecrement() > 0
                        ? ApiException.of(
                                403,
                                Json.of(
                                        "message",
                                        "no relationship found between node 'a' and this object"))
                        : null);
        store.put(
                Resource.PODS,
                KubeObject.of(
                        TestObjects.yaml(
                                """
                                {metadata: {namespace: ns, name: p}, spec: {nodeName: a, containers:
                                  [{name: c, image: x, envFrom: [{configMapRef: {name: m}}]}]}}
                                """)));
        SimulatedNodes first = start("a");
        cluster.until("the event", () -> reasons().contains("Failed"));
        assertThat(pod("p").status().toString()).contains("CreateContainerConfigError");
        first.close();
        start("a");
        cluster.settle();
        store.put(
                Resource.CONFIG_MAPS,
                KubeObject.of(TestObjects.yaml("{metadata: {namespace: ns, name: m}}")));
        cluster.advance(Duration.ofSeconds(10));
        cluster.until("the pod to run", () -> runs("p"));
    }

    @Test
    void podsGetEvents() {
        start("a");
        pod("p", "a", "");
        cluster.until("the pod to run", () -> runs("p"));
        cluster.until("the event Started", () -> reasons().contains("Started"));
        store.delete(Resource.PODS, "ns", "p", Trees.object());
        cluster.advance(STOPPING);
        cluster.until(
                "the pod to be deleted", () -> store.find(Resource.PODS, "ns", "p").isEmpty());
        cluster.until(
                "all events",
                () -> reasons().containsAll(Set.of("Pulled", "Created", "Started", "Killing")));
        KubeObject event = store.list(Resource.EVENTS, "ns").getFirst();
        assertThat(event.text("source", "component")).isEqualTo("kubelet");
        assertThat(event.text("source", "host")).isEqualTo("a");
        assertThat(event.text("involvedObject", "fieldPath")).isEqualTo("spec.containers{c}");
    }

    @Test
    void aPodThatIsRestoredWhileItTerminatesKeepsRunning() {
        start("a");
        pod("p", "a", "");
        cluster.until("the pod to run", () -> runs("p"));
        KubeObject saved = pod("p");
        store.delete(Resource.PODS, "ns", "p", Trees.object());
        cluster.settle();
        assertThat(pod("p").deleting()).isTrue();
        store.put(Resource.PODS, saved);
        cluster.advance(STOPPING);
        assertThat(pod("p").status()).isEqualTo(saved.status());
    }

    private Set<String> reasons() {
        Set<String> reasons = new HashSet<>();
        store.list(Resource.EVENTS, "ns").forEach(event -> reasons.add(event.text("reason")));
        return reasons;
    }

    @Test
    void aFinishedPodIsRemovedWhenItIsDeleted() {
        start("a");
        store.put(
                Resource.PODS,
                KubeObject.of(
                        TestObjects.yaml(
                                "{metadata: {namespace: ns, name: p, finalizers: [x/y],"
                                        + " annotations: {jarnetes.io/exit-after: 1ms}}, spec:"
                                        + " {nodeName: a, restartPolicy: Never, containers:"
                                        + " [{name: c, image: x}]}, status: {phase: Pending}}")));
        cluster.advance(Duration.ofSeconds(1));
        cluster.until("the pod to end", () -> pod("p").text("status", "phase").equals("Succeeded"));
        store.delete(Resource.PODS, "ns", "p", Trees.object());
        assertThat(pod("p").deleting()).isTrue();
        store.patch(
                Resource.PODS,
                "ns",
                "p",
                "",
                TestObjects.yaml("{metadata: {finalizers: null}}"),
                false);
        cluster.until(
                "the pod to be deleted", () -> store.find(Resource.PODS, "ns", "p").isEmpty());
    }

    /**
     * Pods come and go, requests fail, watches break: in the end all pods run and have different
     * addresses.
     */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(longs = {1, 2, 3})
    void allPodsRunAndNoTwoShareAnAddress(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SplittableRandom faults = random.split();
        server.refuse(ask -> {
            synchronized (faults) {
                return ask.resource().equals(Resource.PODS) && faults.nextInt(5) == 0
                        ? away()
                        : null;
            }
        });
        start("a", "b");
        List<String> alive = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            pod("p" + i, random.nextBoolean() ? "a" : "b", "");
            alive.add("p" + i);
            if (random.nextInt(10) == 0) {
                server.breakWatches();
            }
            if (random.nextInt(3) == 0) {
                String gone = alive.remove(random.nextInt(alive.size()));
                store.delete(Resource.PODS, "ns", gone, Trees.object());
            }
        }
        cluster.advance(STOPPING);
        cluster.until(
                "seed " + seed + ": those that are left run, the others are gone",
                () ->
                        store.list(Resource.PODS, "ns").size() == alive.size()
                                && alive.stream().allMatch(this::runs));
        assertThat(store.list(Resource.PODS, "ns").stream().map(one -> one.text("status", "podIP")))
                .as("seed %d", seed)
                .doesNotHaveDuplicates();
    }

    @Test
    void oneOfTwoPodsWithTheSameHostPortFails() {
        for (String name : List.of("p", "q")) {
            store.put(
                    Resource.PODS,
                    KubeObject.of(
                            TestObjects.yaml(
                                    "{metadata: {namespace: ns, name: "
                                            + name
                                            + "}, spec: {nodeName: a, containers: [{name: c,"
                                            + " image: x, ports: [{hostPort: 80}]}]}}")));
        }
        start("a");
        // A pod that does not fit waits for a second.
        cluster.advance(Duration.ofSeconds(1));
        cluster.until(
                "one running and one rejected",
                () ->
                        store.list(Resource.PODS, "ns").stream()
                                .map(pod ->
                                        pod.text("status", "phase") + pod.text("status", "reason"))
                                .sorted()
                                .toList()
                                .equals(List.of("FailedNodePorts", "Running")));
    }

    @Test
    void afterARestartANewPodDoesNotGetTheAddressOfAnOlderOne() {
        for (int i = 0; i < 20; i++) {
            pod("new-" + i, "a", "");
        }
        pod("old", "a", "");
        ObjectNode old = pod("old").copy();
        old.withObjectProperty("status").put("podIP", "10.200.0.2");
        store.put(Resource.PODS, KubeObject.of(old));
        start("a");
        cluster.settle();
        assertThat(store.list(Resource.PODS, "ns"))
                .extracting(pod -> pod.text("status", "podIP"))
                .doesNotHaveDuplicates();
    }

    @Test
    void aLeaseIsWrittenWhileAllTurnsForPodsAreTaken() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        AtomicInteger stuck = new AtomicInteger();
        CompletableFuture<Void> full = new CompletableFuture<>();
        server.refuse(request -> {
            String text = request.toString();
            if (text.startsWith("PATCH pods")) {
                if (stuck.incrementAndGet() == NodeCommons.POD_TURNS) {
                    full.complete(null);
                }
                released.join();
            } else if (text.startsWith("GET leases")) {
                // The first beat reads, and so its write begins behind the backlog.
                full.join();
            }
            return null;
        });
        String[] names = IntStream.range(0, 10).mapToObj(i -> "n" + i).toArray(String[]::new);
        for (int i = 0; i < 40; i++) {
            pod("web-" + i, names[i % names.length], "");
        }
        start(names);
        try {
            Eventually.until(
                    "all Leases",
                    () -> store.list(Resource.LEASES, "kube-node-lease").size() == names.length);
            assertThat(stuck).hasValue(NodeCommons.POD_TURNS);
        } finally {
            released.complete(null);
        }
    }

    @Test
    void manyNodesRegisterBeforeAnyListsItsPods() {
        AtomicInteger fewest = new AtomicInteger(Integer.MAX_VALUE);
        server.refuse(request -> {
            if (request.resource().equals(Resource.PODS)) {
                fewest.accumulateAndGet(store.list(Resource.NODES, "").size(), Math::min);
            }
            return null;
        });
        start(IntStream.range(0, 60).mapToObj(i -> "n" + i).toArray(String[]::new));
        cluster.settle();
        // Up to 18 may still be registering.
        assertThat(fewest.get()).isBetween(42, 60);
    }

    @Test
    void aNodeThatWasRegisteredWithAnotherRangeKeepsItsPods() {
        pod("old", "node-250", "");
        SimulatedNodes first = start("node-250");
        cluster.settle();
        JsonNode containers = pod("old").at("status", "containerStatuses");
        first.close();

        pod("new", "node-250", "");
        var node =
                new SimulatedNodesConfig.SimulatedNode(
                        "node-250", NodeAddresses.index("node-250", 0), server.config());
        start(new SimulatedNodesConfig(List.of(node), "v1", null, new Simulation(true)));
        cluster.until("both pods to run", () -> runs("old") && runs("new"));
        assertThat(store.get(Resource.NODES, "", "node-250").text("spec", "podCIDR"))
                .isEqualTo("10.200.0.0/24");
        assertThat(pod("old").at("status", "containerStatuses")).isEqualTo(containers);
        assertThat(pod("old").text("status", "podIP")).isEqualTo("10.200.0.2");
        assertThat(pod("new").text("status", "podIP")).isEqualTo("10.201.0.2");
    }

    @Test
    void onlyAnExistingNodeRunsItsPodsOnAFullServer() {
        ApiException full =
                ApiException.of(403, Json.of("details", Json.of("retryAfterSeconds", 10)));
        server.refuse(ask -> ask.toString().startsWith("POST nodes") ? full : null);
        store.put(Resource.NODES, KubeObject.of(TestObjects.yaml("{metadata: {name: old}}")));
        pod("p", "old", "");
        pod("q", "new", "");
        start("old", "new");
        cluster.until("the pod to run", () -> runs("p"));
        assertThat(runs("q")).isFalse();
    }

    @Test
    void aNodeRunsItsPodsEvenIfOthersNeverStart() throws IOException {
        pod("p", "a", "");
        var node = new SimulatedNodesConfig.SimulatedNode("a", 0, server.config());
        var config = new SimulatedNodesConfig(List.of(node), "v1", null, new Simulation(true));
        var timer = Executors.newSingleThreadScheduledExecutor();
        try (var logs =
                        new LogServer(
                                config.logs(),
                                server.config(),
                                cluster.time().clock(),
                                Log.none());
                var agent =
                        new NodeAgent(
                                node,
                                0,
                                config,
                                logs,
                                new NodeCommons(Duration.ZERO),
                                timer,
                                cluster.time(),
                                Log.none(),
                                cluster.supervisor())) {
            agent.start();
            cluster.until("the pod to run", () -> runs("p"));
        } finally {
            timer.shutdownNow();
        }
    }
}

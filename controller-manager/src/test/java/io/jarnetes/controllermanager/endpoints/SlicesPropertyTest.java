package io.jarnetes.controllermanager.endpoints;

import static io.jarnetes.kubeclient.TestObjects.object;
import static io.jarnetes.kubeclient.TestObjects.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Pods come and go. After each change the slices match the pods, with no unnecessary writes. */
class SlicesPropertyTest {

    private static final KubeObject SERVICE =
            object(
                    """
                    {'kind': 'Service', 'metadata': {'namespace': 'ns', 'name': 'web', 'uid': 's',
                      'labels': {'team': 'a'}, 'creationTimestamp': '2026-01-01T00:00:00Z'},
                     'spec': {'clusterIP': '10.0.0.7', 'ipFamilies': ['IPv4', 'IPv6'],
                       'selector': {'app': 'web'},
                       'ports': [{'name': 'http', 'port': 80, 'targetPort': 'http',
                         'protocol': 'TCP'}]}}
                    """);

    private static KubeObject pod(int number, SplittableRandom random) {
        int port = 8080 + random.nextInt(2);
        String ready = random.nextInt(4) == 0 ? "False" : "True";
        String phase = random.nextInt(10) == 0 ? "Succeeded" : "Running";
        String six = random.nextBoolean() ? ", {'ip': 'fd00::%x'}".formatted(number + 1) : "";
        KubeObject pod =
                with(
                        TestObjects.pod("p" + number),
                        ("{'metadata': {'labels': {'app': '%s'}}, 'spec': {'containers': [{'name':"
                                        + " 'c', 'ports': [{'name': 'http', 'containerPort': %d, 'protocol':"
                                        + " 'TCP'}]}]}, 'status': {'phase': '%s', 'podIP': '10.1.%d.%d',"
                                        + " 'podIPs': [{'ip': '10.1.%d.%d'}%s], 'conditions': [{'type':"
                                        + " 'Ready', 'status': '%s', 'lastTransitionTime':"
                                        + " '2026-01-01T00:00:01Z'}]}}")
                                .formatted(
                                        random.nextInt(8) == 0 ? "other" : "web",
                                        port,
                                        phase,
                                        number / 250,
                                        number % 250,
                                        number / 250,
                                        number % 250,
                                        six,
                                        ready));
        return random.nextInt(6) == 0
                ? with(pod, "{'metadata': {'deletionTimestamp': '2026-01-01T00:00:00Z'}}")
                : pod;
    }

    /** One line for each address: family, port, ready, serving, terminating. */
    private static Set<String> model(List<KubeObject> pods) {
        Set<String> lines = new TreeSet<>();
        for (KubeObject pod : pods) {
            if (!pod.label("app").equals("web")
                    || pod.text("status", "phase").equals("Succeeded")) {
                continue;
            }
            boolean serving = pod.conditionTrue("Ready");
            int port =
                    pod.at("spec", "containers")
                            .path(0)
                            .path("ports")
                            .path(0)
                            .path("containerPort")
                            .asInt(0);
            for (JsonNode ip : pod.at("status", "podIPs")) {
                lines.add(
                        line(
                                Trees.text(ip, "ip"),
                                port,
                                serving && !pod.deleting(),
                                serving,
                                pod.deleting()));
            }
        }
        return lines;
    }

    private static String line(
            String address, int port, boolean ready, boolean serving, boolean terminating) {
        return "%s:%d ready=%s serving=%s terminating=%s"
                .formatted(address, port, ready, serving, terminating);
    }

    private static Set<String> said(List<KubeObject> slices) {
        Set<String> lines = new TreeSet<>();
        for (KubeObject slice : slices) {
            int port = Trees.integer(slice.at("ports").path(0), 0, "port");
            boolean six = slice.text("addressType").equals("IPv6");
            assertThat(slice.at("endpoints").size()).isLessThanOrEqualTo(100);
            for (JsonNode endpoint : slice.at("endpoints")) {
                JsonNode conditions = endpoint.path("conditions");
                String address = Trees.texts(endpoint, "addresses").getFirst();
                assertThat(address.contains(":")).isEqualTo(six);
                boolean fresh =
                        lines.add(
                                line(
                                        address,
                                        port,
                                        Trees.flag(conditions, "ready"),
                                        Trees.flag(conditions, "serving"),
                                        Trees.flag(conditions, "terminating")));
                assertThat(fresh).as("%s occurs in only one slice", address).isTrue();
            }
        }
        return lines;
    }

    private static List<KubeObject> apply(
            SlicePlan.Changes changes, List<KubeObject> slices, int[] made) {
        List<KubeObject> after = new ArrayList<>(slices);
        changes.delete().forEach(gone -> after.removeIf(slice -> slice.name().equals(gone.name())));
        for (ObjectNode tree : changes.update()) {
            after.replaceAll(slice ->
                    slice.name().equals(Trees.text(tree, "metadata", "name"))
                            ? KubeObject.of(tree)
                            : slice);
        }
        for (ObjectNode tree : changes.create()) {
            tree.withObjectProperty("metadata").put("name", "web-" + made[0]++);
            after.add(KubeObject.of(tree));
        }
        return after;
    }

    @Test
    void slicesMatchThePods() {
        for (long seed = 0; seed < 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<KubeObject> pods = new ArrayList<>();
            List<KubeObject> slices = new ArrayList<>();
            int[] made = {0};
            for (int turn = 0; turn < 12; turn++) {
                for (int i = 0; i < random.nextInt(60); i++) {
                    int number = random.nextInt(260);
                    pods.removeIf(pod -> pod.name().equals("p" + number));
                    if (random.nextInt(3) > 0) {
                        pods.add(pod(number, random));
                    }
                }
                Slices reconciler =
                        new Slices(
                                new Service(SERVICE),
                                node -> "",
                                new Hints(new Service(SERVICE), List::of),
                                100);
                Map<String, String> homes = homes(slices);
                slices =
                        apply(
                                reconciler.reconcile(
                                        Backends.of(new Service(SERVICE), Pod.all(pods), true),
                                        EndpointSlice.all(slices)),
                                slices,
                                made);
                assertThat(said(slices)).as("seed %d, turn %d", seed, turn).isEqualTo(model(pods));
                homes(slices)
                        .forEach((endpoint, slice) ->
                                assertThat(slice)
                                        .as("the slice of %s", endpoint)
                                        .isEqualTo(homes.getOrDefault(endpoint, slice)));
                SlicePlan.Changes again =
                        reconciler.reconcile(
                                Backends.of(new Service(SERVICE), Pod.all(pods), true),
                                EndpointSlice.all(slices));
                assertThat(again.create()).as("seed %d", seed).isEmpty();
                assertThat(again.update()).as("seed %d", seed).isEmpty();
                assertThat(again.delete()).as("seed %d", seed).isEmpty();
                families(slices);
            }
        }
    }

    /** The name of the slice, by address and ports. */
    private static Map<String, String> homes(List<KubeObject> slices) {
        Map<String, String> homes = new HashMap<>();
        for (KubeObject slice : slices) {
            slice.at("endpoints")
                    .forEach(each ->
                            homes.put(
                                    each.path("addresses") + " " + slice.at("ports"),
                                    slice.name()));
        }
        return homes;
    }

    /** There is always at least one slice for each family. */
    private static void families(List<KubeObject> slices) {
        Set<String> families = new HashSet<>();
        slices.forEach(slice -> families.add(slice.text("addressType")));
        assertThat(families).containsExactlyInAnyOrder("IPv4", "IPv6");
        assertThat(slices)
                .allSatisfy(slice -> {
                    assertThat(slice.label(SlicePlan.SERVICE_NAME)).isEqualTo("web");
                    assertThat(slice.label("team")).isEqualTo("a");
                });
    }

    @Test
    void publishNotReadyAddressesMarksPodsAsReady() {
        KubeObject service = with(SERVICE, "{'spec': {'publishNotReadyAddresses': true}}");
        KubeObject pod =
                with(
                        TestObjects.pod("p"),
                        "{'metadata': {'labels': {'app': 'web'}, 'deletionTimestamp':"
                                + " '2026-01-01T00:00:00Z'}, 'status': {'podIPs': [{'ip':"
                                + " '10.1.0.1'}], 'conditions': []}}");
        ObjectNode slice =
                new Slices(
                                new Service(service),
                                node -> "",
                                new Hints(new Service(service), List::of),
                                100)
                        .reconcile(
                                Backends.of(new Service(service), Pod.all(List.of(pod)), true),
                                List.of())
                        .create()
                        .getFirst();
        JsonNode conditions = slice.path("endpoints").path(0).path("conditions");
        assertThat(conditions.toString())
                .isEqualTo("{\"ready\":true,\"serving\":false,\"terminating\":true}");
    }

    @Test
    void slicesOfAHeadlessServiceAreLabelled() {
        KubeObject service = with(SERVICE, "{'spec': {'clusterIP': 'None'}}");
        ObjectNode slice =
                new Slices(
                                new Service(service),
                                node -> "",
                                new Hints(new Service(service), List::of),
                                100)
                        .reconcile(List.of(), List.of())
                        .create()
                        .getFirst();
        assertThat(Trees.at(slice, "metadata", "labels").has("service.kubernetes.io/headless"))
                .isTrue();
        KubeObject named = with(service, "{'spec': {'type': 'ExternalName'}}");
        assertThat(new Service(named).selectsPods()).isFalse();
        assertThat(new Service(service).selectsPods()).isTrue();
    }
}

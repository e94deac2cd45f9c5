package io.jarnetes.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.FakeStore;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A full cluster with pods of all priorities, and a kubelet that finishes deletions at random
 * times. In the end the important pods run, and no reservation or condition is outdated.
 */
class PriorityTest {

    private static final int CORES = 4;
    private static final int NODES = 3;

    @AutoClose private final SchedulerWorld world = new SchedulerWorld();
    private final FakeStore store = world.store();

    private List<KubeObject> pods() {
        return store.list(Resource.PODS, "ns");
    }

    private static int cores(KubeObject pod) {
        return pod.at("spec", "containers")
                .path(0)
                .path("resources")
                .path("requests")
                .path("cpu")
                .asInt();
    }

    private static int priority(KubeObject pod) {
        return pod.number(0, "spec", "priority");
    }

    private static String node(KubeObject pod) {
        return pod.text("spec", "nodeName");
    }

    private void pod(int number, SplittableRandom random) {
        store.put(
                Resource.PODS,
                KubeObject.of(
                        TestObjects.yaml(
                                ("{metadata: {namespace: ns, name: p%d}, spec: {schedulerName:"
                                                + " default-scheduler, priority: %d, containers: [{name: c,"
                                                + " resources: {requests: {cpu: %d}}}]}, status: {phase:"
                                                + " Pending}}")
                                        .formatted(
                                                number,
                                                random.nextInt(5),
                                                random.nextInt(1, CORES + 1)))));
    }

    /** Acts as a kubelet: finishes the deletion of a random victim. */
    private boolean letGo(SplittableRandom random) {
        List<KubeObject> going = pods().stream().filter(KubeObject::deleting).toList();
        if (going.isEmpty()) {
            return false;
        }
        KubeObject one = going.get(random.nextInt(going.size()));
        store.delete(Resource.PODS, "ns", one.name(), Json.of("gracePeriodSeconds", 0));
        return true;
    }

    private int free(String node) {
        return CORES
                - pods().stream()
                        .filter(pod -> node(pod).equals(node))
                        .mapToInt(PriorityTest::cores)
                        .sum();
    }

    /** Whether there is room for a pod on some node, free or taken by pods of lower priority. */
    private boolean wronged(KubeObject pod) {
        for (int i = 0; i < NODES; i++) {
            String node = "n" + i;
            int room =
                    free(node)
                            + pods().stream()
                                    .filter(other -> node(other).equals(node))
                                    .filter(other -> priority(other) < priority(pod))
                                    .mapToInt(PriorityTest::cores)
                                    .sum();
            if (room >= cores(pod)) {
                return true;
            }
        }
        return false;
    }

    private boolean settled() {
        return pods().stream()
                .allMatch(pod ->
                        !pod.deleting()
                                && pod.text("status", "nominatedNodeName").isEmpty()
                                && (!node(pod).isEmpty() || !wronged(pod)));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void podsOfTheHighestPrioritiesRun(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SplittableRandom faults = random.split();

        world.server()
                .refuse(ask -> {
                    synchronized (faults) {
                        return ask.subresource().equals("binding") && faults.nextInt(6) == 0
                                ? ApiException.of(500, Json.of("code", 500, "message", "no"))
                                : null;
                    }
                });
        store.observe(change -> {
            for (int i = 0; i < NODES; i++) {
                assertThat(free("n" + i)).as("seed %d", seed).isNotNegative();
            }
        });
        for (int i = 0; i < NODES; i++) {
            store.put(
                    Resource.NODES,
                    KubeObject.of(
                            TestObjects.yaml(
                                    ("{metadata: {name: n%d}, status: {allocatable: {cpu: %d,"
                                                    + " memory: 8Gi, pods: 50}}}")
                                            .formatted(i, CORES))));
        }
        for (int i = 0; i < 25; i++) {
            pod(i, random);
            if (random.nextInt(4) == 0) {
                letGo(random);
            }
            if (random.nextInt(6) == 0) {
                world.server().breakWatches();
            }
        }
        world.until(
                "seed " + seed + ": all pods that should run", () -> !letGo(random) && settled());
    }
}

package io.jarnetes.controllermanager.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.PodDisruptionBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisruptionControllerTest {

    @AutoClose private final World world = new World();

    private void budget(String spec) {
        world.put(
                Resource.POD_DISRUPTION_BUDGETS,
                ("{metadata: {namespace: ns, name: b}, spec: {selector: {matchLabels: {app: web}},"
                                + " %s}}")
                        .formatted(spec));
        world.start(DisruptionController::start);
    }

    private void pods(int ready, int unready, String owner) {
        for (int i = 0; i < ready + unready; i++) {
            world.put(
                    Resource.PODS,
                    ("{metadata: {namespace: ns, name: p%d, labels: {app: web}, ownerReferences:"
                                    + " [%s]}, status: {phase: Running, conditions: [{type: Ready,"
                                    + " status: '%s'}]}}")
                            .formatted(i, owner, i < ready ? "True" : "False"));
        }
    }

    private String status() {
        KubeObject budget = world.get(Resource.POD_DISRUPTION_BUDGETS, "b");
        return "%d of %d healthy, %d wanted, %d allowed, %s"
                .formatted(
                        budget.number(0, "status", "currentHealthy"),
                        budget.number(0, "status", "expectedPods"),
                        budget.number(0, "status", "desiredHealthy"),
                        budget.number(0, "status", "disruptionsAllowed"),
                        budget.condition("DisruptionAllowed").reason());
    }

    private void says(String status) {
        world.until(status, () -> status().equals(status));
    }

    @Test
    void minAvailableWorksWithoutAController() {
        pods(3, 1, "");
        budget("minAvailable: 2");
        says("3 of 4 healthy, 2 wanted, 1 allowed, SufficientPods");
        world.delete(Resource.PODS, "p0");
        says("2 of 3 healthy, 2 wanted, 0 allowed, InsufficientPods");
    }

    @Test
    void percentagesUseTheDeploymentsReplicas() {
        world.put(
                Resource.DEPLOYMENTS,
                "{metadata: {namespace: ns, name: d, uid: d}, spec: {replicas: 10}}");
        world.put(
                Resource.REPLICA_SETS,
                "{metadata: {namespace: ns, name: rs, uid: rs, ownerReferences: [{apiVersion:"
                        + " apps/v1, kind: Deployment, name: d, uid: d, controller: true}]}, spec:"
                        + " {replicas: 4}}");
        pods(4, 0, "{apiVersion: apps/v1, kind: ReplicaSet, name: rs, uid: rs, controller: true}");
        budget("maxUnavailable: 70%");
        says("4 of 10 healthy, 3 wanted, 1 allowed, SufficientPods");
    }

    @Test
    void maxUnavailableNeedsAController() {
        pods(3, 0, "");
        budget("maxUnavailable: 1");
        says("3 of 0 healthy, 0 wanted, 0 allowed, InsufficientPods");
        world.until(
                "the event",
                () -> world.events().stream().anyMatch(event -> event.startsWith("UnmanagedPods")));
    }

    @Test
    void anUnknownControllerAllowsNoDisruptions() {
        pods(3, 0, "{apiVersion: example.com/v1, kind: Crew, name: c, uid: c, controller: true}");
        budget("maxUnavailable: 1");
        says("0 of 0 healthy, 0 wanted, 0 allowed, SyncFailed");
        world.until(
                "the event",
                () ->
                        world.events().stream()
                                .anyMatch(event ->
                                        event.startsWith("CalculateExpectedPodCountFailed")));
    }

    @Test
    void reportsABudgetWithoutPods() {
        budget("minAvailable: 1");
        says("0 of 0 healthy, 1 wanted, 0 allowed, InsufficientPods");
        world.until("the event", () -> world.events().contains("NoPods: No matching pods found"));
    }

    /** Checks the arithmetic against upstream's documentation. */
    @Test
    void matchesTheArithmeticOfTheDocumentation() {
        Instant now = Instant.parse("2026-01-01T00:00:30Z");
        for (long seed = 0; seed < 2000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int expected = random.nextInt(0, 12);
            int there = random.nextInt(0, 12);
            List<KubeObject> pods = new ArrayList<>();
            int healthy = 0;
            for (int i = 0; i < there; i++) {
                boolean ready = random.nextBoolean();
                boolean deleting = random.nextInt(4) == 0;
                healthy += ready && !deleting ? 1 : 0;
                KubeObject pod = TestObjects.pod("p" + i);
                pod = ready ? pod : TestObjects.with(pod, "{'status': {'conditions': []}}");
                pods.add(
                        deleting
                                ? TestObjects.with(
                                        pod,
                                        "{'metadata': {'deletionTimestamp':"
                                                + " '2026-01-01T00:00:00Z'}}")
                                : pod);
            }
            boolean least = random.nextBoolean();
            boolean share = random.nextBoolean();
            int value = share ? random.nextInt(0, 101) : random.nextInt(0, 12);
            int scaled = share ? -Math.floorDiv(-value * expected, 100) : value;
            int wanted = least ? scaled : Math.max(0, expected - scaled);
            int allowed = expected <= 0 ? 0 : Math.max(0, healthy - wanted);
            KubeObject budget =
                    TestObjects.object(
                            "{'metadata': {'generation': 3}, 'spec': {'%s': %s}}"
                                    .formatted(
                                            least ? "minAvailable" : "maxUnavailable",
                                            share ? "'" + value + "%'" : value));
            var status =
                    BudgetStatus.of(
                            new PodDisruptionBudget(budget),
                            BudgetStatus.count(
                                    new PodDisruptionBudget(budget), Pod.all(pods), expected, now),
                            now);
            assertThat(Trees.integer(status, -1, "disruptionsAllowed"))
                    .as("seed %d: %s", seed, budget.at("spec"))
                    .isEqualTo(allowed);
            assertThat(Trees.integer(status, -1, "currentHealthy")).isEqualTo(healthy);
            assertThat(Trees.integer(status, -1, "desiredHealthy")).isEqualTo(wanted);
            assertThat(Trees.integer(status, -1, "observedGeneration")).isEqualTo(3);
        }
    }

    private static final String PROXY =
            "{apiVersion: example.com/v1, kind: Proxy, name: c, uid: c, controller: true}";

    private String failure() {
        return world.get(Resource.POD_DISRUPTION_BUDGETS, "b")
                .condition("DisruptionAllowed")
                .message();
    }

    @Test
    void theResourceOfACustomControllerComesFromDiscovery() {
        pods(3, 0, PROXY);
        budget("maxUnavailable: 1");
        assertThat(failure())
                .isEqualTo("no matches for kind \"Proxy\" in version \"example.com/v1\"");
        Resource proxies = new Resource("example.com", "v1", "proxies", "Proxy", true);
        world.server().serve(proxies);
        world.put(
                proxies, "{metadata: {namespace: ns, name: c, uid: another}, spec: {replicas: 3}}");
        pods(2, 0, PROXY);
        world.settle();
        assertThat(failure()).startsWith("found no controllers for pod");
        world.put(proxies, "{metadata: {namespace: ns, name: c, uid: c}, spec: {replicas: 3}}");
        pods(2, 0, PROXY);
        says("3 of 3 healthy, 2 wanted, 1 allowed, SufficientPods");
    }

    @Test
    void finishedPodsAreExpectedToo() {
        pods(2, 0, "");
        world.end(world.get(Resource.PODS, "p0"), "Succeeded");
        budget("minAvailable: 1");
        says("1 of 2 healthy, 1 wanted, 0 allowed, InsufficientPods");
    }

    @Test
    void aBudgetWithoutALimitAsksNoController() {
        pods(1, 0, PROXY);
        budget("");
        says("1 of 0 healthy, 0 wanted, 0 allowed, InsufficientPods");
    }

    @Test
    void followsPodsThatLeaveTheSelectorAndControllersThatGrow() {
        world.put(
                Resource.STATEFUL_SETS,
                "{metadata: {namespace: ns, name: s, uid: s}, spec: {replicas: 3}}");
        pods(3, 0, "{apiVersion: apps/v1, kind: StatefulSet, name: s, uid: s, controller: true}");
        budget("maxUnavailable: 1");
        world.edit(Resource.STATEFUL_SETS, "s", "{spec: {replicas: 4}}");
        says("3 of 4 healthy, 3 wanted, 0 allowed, InsufficientPods");
        world.edit(Resource.PODS, "p0", "{metadata: {labels: {app: other}}}");
        says("2 of 4 healthy, 3 wanted, 0 allowed, InsufficientPods");
    }

    @Test
    void reportsAnEvictedPodThatStaysAndAPodWithTwoBudgets() {
        pods(2, 0, "");
        budget("minAvailable: 1");
        world.status(
                Resource.POD_DISRUPTION_BUDGETS,
                "b",
                "{status: {disruptedPods: {p0: '2026-01-01T00:00:00Z'}}}");
        says("1 of 2 healthy, 1 wanted, 0 allowed, InsufficientPods");
        world.advance(Duration.ofMinutes(2));
        says("2 of 2 healthy, 1 wanted, 1 allowed, SufficientPods");
        world.put(
                Resource.POD_DISRUPTION_BUDGETS,
                "{metadata: {namespace: ns, name: all}, spec: {selector: {}}}");
        world.settle();
        pods(1, 0, "");
        world.settle();
        assertThat(world.events())
                .anyMatch(event -> event.startsWith("NotDeleted"))
                .anyMatch(event -> event.startsWith("MultiplePodDisruptionBudgets"));
    }

    @ParameterizedTest
    @CsvSource({
        "PreemptionByScheduler, Running, False",
        "TerminationByKubelet, Running, True",
        "DeletionByPodGC, Failed, True"
    })
    void aDisruptionTargetThatIsNotDeletedIsReset(String reason, String phase, String later) {
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: p}, status: {phase: %s, conditions: [%s]}}"
                        .formatted(phase, Condition.disruptionTarget(World.START, reason, "m")));
        world.start(DisruptionController::start).advance(Duration.ofSeconds(119));
        assertThat(world.get(Resource.PODS, "p").conditionTrue("DisruptionTarget")).isTrue();
        world.advance(Duration.ofSeconds(1));
        Condition condition = world.get(Resource.PODS, "p").condition("DisruptionTarget");
        assertThat(condition.status()).isEqualTo(later);
        assertThat(condition.reason()).isEqualTo(condition.isTrue() ? reason : "");
    }
}

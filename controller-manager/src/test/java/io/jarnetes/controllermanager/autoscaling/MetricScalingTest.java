package io.jarnetes.controllermanager.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.workloads.Scale;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The whole controller, with answers of the metrics APIs that the test gives by their paths. */
class MetricScalingTest {

    private static final Resource HPA = Resource.HORIZONTAL_POD_AUTOSCALERS;
    private static final String USAGE =
            "/apis/metrics.k8s.io/v1beta1/namespaces/ns/pods?labelSelector=app%3Dweb";
    private static final String CUSTOM = "/apis/custom.metrics.k8s.io/v1beta2/namespaces/ns/";
    private static final String EXTERNAL = "/apis/external.metrics.k8s.io/v1beta1/namespaces/ns/";
    private static final String CPU =
            "{type: Resource, resource: {name: cpu, target: {averageUtilization: 50}}}";
    private static final String QUEUE =
            "{type: External, external: {metric: {name: Queue}, target: {averageValue: 10}}}";

    @AutoClose
    private final World world =
            World.tuned(
                    Map.of(
                            Tunable.AUTOSCALER_STABILIZATION.flag(),
                            Duration.ZERO,
                            Tunable.AUTOSCALER_PERIOD.flag(),
                            Duration.ofHours(1)));

    private final Map<String, JsonNode> answers = new ConcurrentHashMap<>();

    private JsonNode get(String path) {
        if (path.equals("/apis")) {
            return TestObjects.yaml(
                    "{groups: [{name: custom.metrics.k8s.io, versions: [{version: v1beta2}]}]}");
        }
        return Optional.ofNullable(answers.get(path))
                .orElseThrow(() -> ApiException.of(503, Json.of()));
    }

    private void answer(String path, String items) {
        answers.put(path, TestObjects.yaml("{items: [" + items + "]}"));
    }

    /**
     * @param pods for each pod its CPU usage in percent, or ? for none, and after a colon its state
     */
    private void workload(String pods) {
        String[] each = pods.split(" ", -1);
        List<String> usages = new ArrayList<>();
        for (int i = 0; i < each.length; i++) {
            String[] parts = (each[i] + ":").split(":", -1);
            pod("p" + i, parts[1]);
            if (!parts[0].equals("?")) {
                usages.add(
                        """
                        {metadata: {name: p%d}, timestamp: '%s', window: 30s, containers: [
                         {name: main, usage: {cpu: %sm, memory: 3Mi}},
                         {name: side, usage: {cpu: 0, memory: 1Mi}}]}
                        """
                                .formatted(i, World.START, parts[0]));
            }
        }
        answer(USAGE, String.join(",", usages));
        world.put(
                Resource.DEPLOYMENTS,
                """
                {metadata: {namespace: ns, name: web}, spec: {replicas: %d},
                 status: {replicas: %d, selector: app=web}}
                """
                        .formatted(each.length, each.length));
    }

    private void pod(String name, String state) {
        Instant start = World.START.minusSeconds(state.equals("new") ? 20 : 600);
        world.put(
                Resource.PODS,
                """
                {metadata: {namespace: ns, name: %s, labels: {app: web}},
                 spec: {containers: [{name: main, resources: {requests: {cpu: 50m}}}],
                  initContainers: [{name: once},
                   {name: side, restartPolicy: Always, resources: {requests: {cpu: 50m}}}]},
                 status: {phase: %s, startTime: '%s',
                  conditions: [{type: Ready, status: '%s', lastTransitionTime: '%s'}]}}
                """
                        .formatted(
                                name,
                                state.matches("Pending|Failed") ? state : "Running",
                                start,
                                state.matches("neverReady|overloaded") ? "False" : "True",
                                start.plusSeconds(state.equals("overloaded") ? 500 : 5)));
    }

    private void autoscaler(String name, String metrics) {
        world.put(
                HPA,
                """
                {metadata: {namespace: ns, name: %s}, spec: {maxReplicas: 20, metrics: [%s],
                 scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
                """
                        .formatted(name, metrics));
    }

    /** Returns the number of replicas after the first round. */
    private int scale(String metrics) {
        autoscaler("h", metrics);
        world.start(context -> HorizontalAutoscaler.start(context, this::get));
        active("h");
        return replicas();
    }

    private int replicas() {
        return new Scale(world.get(Resource.DEPLOYMENTS, "web")).replicas();
    }

    private Condition active(String name) {
        world.until("a status", () -> world.get(HPA, name).condition("ScalingActive").exists());
        return world.get(HPA, name).condition("ScalingActive");
    }

    private JsonNode shown(int index) {
        return world.get(HPA, "h").at("status", "currentMetrics").path(index);
    }

    @ParameterizedTest
    @CsvSource({
        "70 80, 3",
        "55 55, 2",
        "56 56, 3",
        "10 10 10 10, 1",
        "10 10 10 ?, 3",
        "40 40 ?, 3",
        "60 ? ?, 3",
        "120 120 ?, 5",
        "80 ?:Pending, 2",
        "10 ?:Pending, 1",
        "50 900:Failed, 2",
        "50 900:new, 2",
        "50 900:neverReady, 2",
        "50 100:overloaded, 3"
    })
    void cpuIsBroughtToHalfOfTheRequests(String pods, int replicas) {
        workload(pods);
        assertThat(scale(CPU)).isEqualTo(replicas);
        assertThat(active("h").reason()).isEqualTo("ValidMetricFound");
    }

    @Test
    void statusAndEventsExplainEachRound() {
        workload("70 80");
        scale(CPU);
        assertThat(shown(0))
                .isEqualTo(
                        TestObjects.yaml(
                                """
                                {type: Resource, resource: {name: cpu,
                                 current: {averageValue: 75m, averageUtilization: 75}}}
                                """));
        String up =
                "SuccessfulRescale: New size: 3; reason: cpu resource utilization"
                        + " (percentage of request) above target";
        world.until("the event", () -> world.events().contains(up));
        workload("1 1");
        world.advance(Duration.ofHours(1));
        String down = "SuccessfulRescale: New size: 1; reason: All metrics below target";
        world.until("the next round", () -> world.events().contains(down));
    }

    @Test
    void requestsOfThePodReplaceThoseOfItsContainers() {
        workload("300");
        world.edit(Resource.PODS, "p0", "{spec: {resources: {requests: {cpu: 300m}}}}");
        assertThat(scale(CPU)).isEqualTo(2);
    }

    @Test
    void oneContainerCanBeFollowed() {
        workload("50 50");
        assertThat(
                        scale(
                                """
                                {type: ContainerResource, containerResource:
                                 {name: cpu, container: main, target: {averageUtilization: 50}}}
                                """))
                .isEqualTo(4);
    }

    @Test
    void memoryCountsFromTheStart() {
        workload("0:new 0:new");
        assertThat(scale("{type: Resource, resource: {name: memory, target: {averageValue: 3Mi}}}"))
                .isEqualTo(3);
        assertThat(Trees.text(shown(0), "resource", "current", "averageValue")).isEqualTo("4Mi");
    }

    @Test
    void utilizationNeedsRequests() {
        workload("0");
        scale(CPU.replace("cpu", "memory"));
        assertThat(active("h").message())
                .endsWith("missing request for memory in container main of Pod p0");
    }

    @Test
    void podsHaveCustomMetrics() {
        workload("0 0");
        answer(
                CUSTOM + "pods/*/hits?labelSelector=app%3Dweb&metricLabelSelector=verb%3DGET",
                "{describedObject: {name: p0}, value: 1k}, {describedObject: {name: p1}, value: 2k}");
        assertThat(
                        scale(
                                """
                                {type: Pods, pods: {target: {averageValue: 1k},
                                 metric: {name: hits, selector: {matchLabels: {verb: GET}}}}}
                                """))
                .isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "v1, Service, services/x/hits, Value, value, 5",
        "batch/v1, Job, jobs.batch/x/hits, AverageValue, averageValue, 3",
        "v1, Namespace, metrics/hits, Value, value, 5"
    })
    void objectsHaveCustomMetrics(
            String version, String kind, String path, String type, String field, int replicas) {
        workload("0 0 0:overloaded 0:Pending");
        answer(CUSTOM + path, "{value: 25}");
        assertThat(
                        scale(
                                """
                                {type: Object, object: {metric: {name: hits}, target: {type: %s, %s: 10},
                                 describedObject: {apiVersion: %s, kind: %s, name: x}}}
                                """
                                        .formatted(type, field, version, kind)))
                .isEqualTo(replicas);
    }

    @ParameterizedTest
    @CsvSource({"0, 4", "21, 5", "9E, 6"})
    void theHighestMetricWins(String series, int replicas) {
        workload("60 60 60");
        answer(EXTERNAL + "queue", "{value: '%s'}, {value: '%s'}".formatted(series, series));
        assertThat(scale(CPU + "," + QUEUE)).isEqualTo(replicas);
    }

    @ParameterizedTest
    @CsvSource({"70 80, 3, ValidMetricFound", "1 1, 2, FailedGetExternalMetric"})
    void anUnknownMetricOnlyPreventsScalingDown(String pods, int replicas, String reason) {
        workload(pods);
        assertThat(scale(QUEUE + "," + CPU)).isEqualTo(replicas);
        assertThat(active("h").reason()).isEqualTo(reason);
        assertThat(shown(1).has("resource")).isTrue();
    }

    @Test
    void anUnreadableValueIsNotTakenForZero() {
        workload("0 0");
        answer(EXTERNAL + "queue", "{value: many}");
        assertThat(scale(QUEUE)).isEqualTo(2);
        assertThat(active("h").message()).contains("invalid value");
    }

    @Test
    void twoAutoscalersDoNotFightOverPods() {
        workload("50");
        scale(CPU);
        autoscaler("second", CPU.replace("50", "10"));
        assertThat(active("second").message())
                .isEqualTo(
                        "pods by selector app=web are controlled by more than one HPA (e.g. [ns/h ns/second])");
        assertThat(replicas()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b"})
    void theTargetNeedsASelector(String selector) {
        workload("90");
        world.status(Resource.DEPLOYMENTS, "web", "{status: {selector: '" + selector + "'}}");
        assertThat(scale(CPU)).isEqualTo(1);
        assertThat(active("h").reason()).isEqualTo("InvalidSelector");
    }

    @ParameterizedTest
    @CsvSource({"409, 2, SucceededRescale", "403, 1, FailedUpdateScale"})
    void onlyConflictsAreRetried(int code, int replicas, String reason) {
        AtomicBoolean first = new AtomicBoolean(true);
        world.server()
                .refuse(ask ->
                        ask.method().equals("PUT") && first.getAndSet(false)
                                ? ApiException.of(code, Json.of())
                                : null);
        workload("90");
        assertThat(scale(CPU)).isEqualTo(replicas);
        assertThat(world.get(HPA, "h").condition("AbleToScale").reason()).isEqualTo(reason);
    }

    private void queue(int length) {
        answer(EXTERNAL + "queue", "{value: '" + length + "'}");
        world.advance(Duration.ofHours(1));
    }

    private void startWithMinimumOfZero(String target) {
        workload("0");
        answer(EXTERNAL + "queue", "{value: '10'}");
        assertThat(
                        scale(
                                "{type: External, external: {metric: {name: Queue}, target: {"
                                        + target
                                        + ": 10}}}"))
                .isOne();
        world.edit(HPA, "h", "{spec: {minReplicas: 0}}");
        world.settle();
    }

    @ParameterizedTest
    @CsvSource({"value", "averageValue"})
    void anExternalMetricScalesToZeroAndBack(String target) {
        startWithMinimumOfZero(target);
        assertThat(world.get(HPA, "h").observedGeneration())
                .isPositive()
                .isEqualTo(world.get(HPA, "h").generation());
        queue(0);
        assertThat(replicas()).isZero();
        assertThat(world.get(HPA, "h").conditionTrue("ScaledToZero")).isTrue();
        world.delete(Resource.PODS, "p0");
        world.status(Resource.DEPLOYMENTS, "web", "{status: {replicas: 0}}");
        queue(0);
        assertThat(active("h").reason()).isEqualTo("ValidMetricFound");
        queue(25);
        assertThat(replicas()).isEqualTo(3);
        assertThat(world.get(HPA, "h").condition("ScaledToZero").reason())
                .isEqualTo("NotScaledToZero");
    }

    @Test
    void aTargetThatAUserScaledToZeroStaysThere() {
        startWithMinimumOfZero("value");
        world.edit(Resource.DEPLOYMENTS, "web", "{spec: {replicas: 0}}");
        queue(25);
        assertThat(replicas()).isZero();
        assertThat(active("h").reason()).isEqualTo("ScalingDisabled");
    }

    @Test
    void aRaisedMinimumWakesTheTarget() {
        startWithMinimumOfZero("value");
        queue(0);
        answer(EXTERNAL + "queue", "{value: '90'}");
        world.edit(HPA, "h", "{spec: {minReplicas: 6}}");
        world.settle();
        assertThat(replicas()).isEqualTo(6);
    }

    @Test
    void aFailedWriteDoesNotLoseTheConditionThatWakesTheTarget() {
        startWithMinimumOfZero("value");
        world.server().hold(HPA);
        world.edit(HPA, "h", "{metadata: {labels: {newer: than-the-informer}}}");
        queue(0);
        queue(0);
        assertThat(replicas()).isZero();
        assertThat(world.get(HPA, "h").conditionTrue("ScaledToZero")).isFalse();
        world.server().release(HPA);
        world.settle();
        queue(0);
        assertThat(world.get(HPA, "h").conditionTrue("ScaledToZero")).isTrue();
    }
}

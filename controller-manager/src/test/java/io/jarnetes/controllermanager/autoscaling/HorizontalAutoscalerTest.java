package io.jarnetes.controllermanager.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HorizontalAutoscalerTest {

    private static final Resource HPA = Resource.HORIZONTAL_POD_AUTOSCALERS;

    @AutoClose private final World world = new World();

    private void autoscaler(String target) {
        world.put(
                HPA,
                ("{metadata: {namespace: ns, name: h}, spec: {minReplicas: 2, maxReplicas: 4,"
                                + " scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name:"
                                + " %s}, metrics: [{type: Resource, resource: {name: cpu, target:"
                                + " {type: Utilization, averageUtilization: 80}}}]}}")
                        .formatted(target));
        world.start(HorizontalAutoscaler::start);
    }

    private void deployment(int replicas) {
        world.put(
                Resource.DEPLOYMENTS,
                "{metadata: {namespace: ns, name: web}, spec: {replicas: %d}, status: {selector: a}}"
                        .formatted(replicas));
    }

    private KubeObject condition(String type, String reason) {
        world.until(reason, () -> world.get(HPA, "h").condition(type).reason().equals(reason));
        return world.get(HPA, "h");
    }

    private int replicas() {
        return world.get(Resource.DEPLOYMENTS, "web").number(0, "spec", "replicas");
    }

    @Test
    void scalesDownToMaxReplicas() {
        deployment(9);
        autoscaler("web");
        world.until("scaled", () -> replicas() == 4);
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "SuccessfulRescale: New size: 4; reason: Current number of"
                                                + " replicas above Spec.MaxReplicas"));
    }

    @Test
    void scalesUpToMinReplicas() {
        deployment(1);
        autoscaler("web");
        world.until("scaled", () -> replicas() == 2);
    }

    @Test
    void reportsMissingMetricsWithinTheBounds() {
        world.server()
                .refuse(ask ->
                        ask.resource().group().equals("metrics.k8s.io")
                                ? ApiException.of(404, Json.of("message", "404 page not found"))
                                : null);
        deployment(3);
        autoscaler("web");
        KubeObject now = condition("ScalingActive", "FailedGetResourceMetric");
        assertThat(now.condition("ScalingActive").message())
                .isEqualTo(
                        "the HPA was unable to compute the replica count: failed to get cpu"
                                + " utilization: unable to get metrics for resource cpu: unable to"
                                + " fetch metrics from resource metrics API: the server could not"
                                + " find the requested resource (get pods.metrics.k8s.io)");
        assertThat(replicas()).isEqualTo(3);
    }

    @Test
    void reportsAMissingTarget() {
        autoscaler("gone");
        assertThat(condition("AbleToScale", "FailedGetScale").conditionTrue("AbleToScale"))
                .isFalse();
    }

    @Test
    void ignoresTargetsScaledToZero() {
        deployment(0);
        autoscaler("web");
        condition("ScalingActive", "ScalingDisabled");
        assertThat(replicas()).isZero();
    }

    @Test
    void keepsScalingWhileAFinalizerHoldsIt() {
        deployment(0);
        autoscaler("web");
        world.delete(HPA, "h", "Foreground");
        deployment(9);
        world.advance(Duration.ofSeconds(15));
        assertThat(replicas()).isEqualTo(4);
    }
}

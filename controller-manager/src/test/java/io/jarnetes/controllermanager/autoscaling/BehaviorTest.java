package io.jarnetes.controllermanager.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.workloads.HorizontalPodAutoscaler;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BehaviorTest {

    private static final String POLICIES =
"""
policies: [{type: Pods, value: 2, periodSeconds: 60},
  {type: Percent, value: 45, periodSeconds: 60}]
""";

    private int replicas = 10;
    private final History history = new History(replicas, World.START);
    private HorizontalPodAutoscaler autoscaler = with("");

    private static HorizontalPodAutoscaler with(String behavior) {
        String more = behavior.isEmpty() ? "" : ", behavior: {" + behavior + "}";
        return new HorizontalPodAutoscaler(
                KubeObject.of(
                        TestObjects.yaml("{spec: {minReplicas: 2, maxReplicas: 30" + more + "}}")));
    }

    /**
     * The replicas and the reasons of the conditions, after the metrics have asked for a number.
     */
    private String round(int second, int proposed) {
        Instant now = World.START.plusSeconds(second);
        AutoscalerStatus status = new AutoscalerStatus(autoscaler, now);
        int next =
                new Behavior(autoscaler, World.SETTINGS, history, now)
                        .apply(replicas, proposed, status);
        history.scaled(next - replicas, now);
        replicas = next;
        return "%d %s %s"
                .formatted(
                        next,
                        Condition.of(status.tree(), "AbleToScale").reason(),
                        Condition.of(status.tree(), "ScalingLimited").reason());
    }

    @Test
    void byDefaultReplicasAtMostDouble() {
        assertThat(round(0, 99)).isEqualTo("20 ReadyForNewScale ScaleUpLimit");
        assertThat(round(15, 99)).isEqualTo("30 ReadyForNewScale TooManyReplicas");
    }

    @Test
    void scalingDownWaitsForFiveMinutes() {
        assertThat(round(299, 6)).isEqualTo("10 ScaleDownStabilized DesiredWithinRange");
        assertThat(round(301, 0)).isEqualTo("6 ScaleDownStabilized DesiredWithinRange");
        assertThat(round(600, 0)).isEqualTo("2 ReadyForNewScale TooFewReplicas");
    }

    @Test
    void aWindowIgnoresShortPeaks() {
        autoscaler = with("scaleUp: {stabilizationWindowSeconds: 60, " + POLICIES + "}");
        assertThat(round(30, 12)).isEqualTo("10 ScaleUpStabilized DesiredWithinRange");
        assertThat(round(61, 25)).isEqualTo("12 ScaleUpStabilized DesiredWithinRange");
    }

    @ParameterizedTest
    @CsvSource({
        "Up, Max, 99, 15, 22",
        "Up, Min, 99, 12, 14",
        "Up, Disabled, 99, 10, 10",
        "Down, Max, 0, 5, 2",
        "Down, Min, 0, 8, 6",
        "Down, Disabled, 0, 10, 10"
    })
    void policiesLimitTheChangeInEachPeriod(
            String way, String select, int proposed, int first, int second) {
        autoscaler =
                with(
                        "scale%s: {stabilizationWindowSeconds: 0, selectPolicy: %s, %s}"
                                .formatted(way, select, POLICIES));
        assertThat(round(0, proposed)).isEqualTo("%d ReadyForNewScale Scale%sLimit", first, way);
        assertThat(round(59, proposed)).startsWith(first + " ");
        assertThat(round(61, proposed)).startsWith(second + " ");
    }

    @Test
    void eachDirectionHasItsTolerance() {
        assertThat(Tolerance.of(with("scaleUp: {tolerance: '0'}"), World.SETTINGS))
                .isEqualTo(new Tolerance(0.1, 0));
        assertThat(Tolerance.of(with("scaleDown: {tolerance: 500m}"), World.SETTINGS))
                .isEqualTo(new Tolerance(0.5, 0.1));
    }
}

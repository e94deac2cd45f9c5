package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubemodel.objects.workloads.HorizontalPodAutoscaler;
import io.jarnetes.kubemodel.parts.ScalingPolicy;
import io.jarnetes.kubemodel.parts.ScalingRules;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.DoubleStream;

/** Applies an autoscaler's stabilization windows, rates and bounds to what its metrics ask for. */
final class Behavior {

    /** Without {@code spec.behavior}, a step may double the replicas, or reach this number. */
    private static final int SMALLEST_LIMIT = 4;

    private final HorizontalPodAutoscaler autoscaler;
    private final History history;
    private final Duration upWindow;
    private final Duration downWindow;
    private final Instant now;

    Behavior(HorizontalPodAutoscaler autoscaler, Settings settings, History history, Instant now) {
        this.autoscaler = autoscaler;
        this.history = history;
        this.upWindow = window(autoscaler.scaleUp(), Duration.ZERO);
        this.downWindow =
                window(autoscaler.scaleDown(), settings.get(Tunable.AUTOSCALER_STABILIZATION));
        this.now = now;
    }

    private static Duration window(ScalingRules rules, Duration usual) {
        Long seconds = rules.stabilizationWindowSeconds();
        return seconds == null ? usual : Duration.ofSeconds(seconds);
    }

    /** Returns the number of replicas to set, and explains it in the status. */
    int apply(int current, int proposed, AutoscalerStatus status) {
        int stable = stabilize(current, proposed);
        history.recommend(proposed, now, Collections.max(List.of(upWindow, downWindow)));
        status.set(
                stable == proposed
                        ? Reason.READY
                        : stable < proposed ? Reason.UP_STABILIZED : Reason.DOWN_STABILIZED);
        int most = Math.min(autoscaler.maxReplicas(), highest(current));
        int least = Math.max(autoscaler.minReplicas(), lowest(current));
        if (stable > most) {
            status.set(most < autoscaler.maxReplicas() ? Reason.UP_LIMIT : Reason.TOO_MANY);
            return most;
        }
        if (stable < least) {
            status.set(least > autoscaler.minReplicas() ? Reason.DOWN_LIMIT : Reason.TOO_FEW);
            return least;
        }
        status.set(Reason.WITHIN_RANGE);
        return stable;
    }

    private int stabilize(int current, int proposed) {
        int low = history.recommendedAfter(now.minus(upWindow)).reduce(proposed, Math::min);
        int high = history.recommendedAfter(now.minus(downWindow)).reduce(proposed, Math::max);
        return autoscaler.hasBehavior() ? Math.clamp(current, low, high) : high;
    }

    private int highest(int current) {
        return (int)
                (autoscaler.hasBehavior()
                        ? current + step(autoscaler.scaleUp(), current, 1)
                        : Math.max(2.0 * current, SMALLEST_LIMIT));
    }

    private int lowest(int current) {
        return autoscaler.hasBehavior()
                ? (int) (current - step(autoscaler.scaleDown(), current, -1))
                : 0;
    }

    /**
     * By how many replicas the policies allow a change now.
     *
     * @param sign 1 for up, -1 for down
     */
    private double step(ScalingRules rules, int current, int sign) {
        DoubleStream steps =
                rules.policies().stream()
                        .mapToDouble(policy ->
                                Math.max(0, sign * (limit(policy, current, sign) - current)));
        return switch (rules.selectPolicy()) {
            case "Disabled" -> 0;
            case "Min" -> steps.min().orElse(0);
            default -> steps.max().orElse(0);
        };
    }

    private double limit(ScalingPolicy policy, int current, int sign) {
        double start =
                (double) (current - history.addedAfter(now.minusSeconds(policy.periodSeconds())));
        if (policy.type().equals("Pods")) {
            return start + sign * policy.value();
        }
        double limit = start * (1 + sign * policy.value() / 100.0);
        return sign > 0 ? Math.ceil(limit) : Math.floor(limit);
    }
}

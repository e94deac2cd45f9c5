package io.jarnetes.controllermanager.autoscaling;

import org.jspecify.annotations.Nullable;

/** A state of one of an autoscaler's conditions, in upstream's words. */
record Reason(String condition, boolean holds, String name, String message) {

    static final Reason GOT_SCALE =
            able(
                    true,
                    "SucceededGetScale",
                    "the HPA controller was able to get the target's current scale");
    static final Reason NO_SCALE =
            able(
                    false,
                    "FailedGetScale",
                    "the HPA controller was unable to get the target's current scale: ");
    static final Reason RESCALED =
            able(
                    true,
                    "SucceededRescale",
                    "the HPA controller was able to update the target scale to ");
    static final Reason NOT_RESCALED =
            able(
                    false,
                    "FailedUpdateScale",
                    "the HPA controller was unable to update the target scale: ");
    static final Reason READY =
            able(true, "ReadyForNewScale", "recommended size matches current size");
    static final Reason UP_STABILIZED =
            able(
                    true,
                    "ScaleUpStabilized",
                    "recent recommendations were lower than current one,"
                            + " applying the lowest recent recommendation");
    static final Reason DOWN_STABILIZED =
            able(
                    true,
                    "ScaleDownStabilized",
                    "recent recommendations were higher than current one,"
                            + " applying the highest recent recommendation");
    static final Reason DISABLED =
            active(
                    false,
                    "ScalingDisabled",
                    "scaling is disabled since the replica count of the target is zero");
    static final Reason VALID_METRIC =
            active(
                    true,
                    "ValidMetricFound",
                    "the HPA was able to successfully calculate a replica count from ");
    static final Reason WITHIN_RANGE =
            limited(
                    false,
                    "DesiredWithinRange",
                    "the desired count is within the acceptable range");
    static final Reason TOO_MANY =
            limited(
                    true,
                    "TooManyReplicas",
                    "the desired replica count is more than the maximum replica count");
    static final Reason TOO_FEW =
            limited(
                    true,
                    "TooFewReplicas",
                    "the desired replica count is less than the minimum replica count");
    static final Reason UP_LIMIT =
            limited(
                    true,
                    "ScaleUpLimit",
                    "the desired replica count is increasing faster than the maximum scale rate");
    static final Reason DOWN_LIMIT =
            limited(
                    true,
                    "ScaleDownLimit",
                    "the desired replica count is decreasing faster than the maximum scale rate");

    static final Reason SCALED_TO_ZERO =
            new Reason(
                    "ScaledToZero",
                    true,
                    "ScaledToZero",
                    "the HPA controller scaled the workload to zero");
    static final Reason NOT_SCALED_TO_ZERO =
            new Reason(
                    "ScaledToZero",
                    false,
                    "NotScaledToZero",
                    "the HPA controller did not scale the workload to zero");

    private static Reason able(boolean holds, String name, String message) {
        return new Reason("AbleToScale", holds, name, message);
    }

    static Reason active(boolean holds, String name, String message) {
        return new Reason("ScalingActive", holds, name, message);
    }

    private static Reason limited(boolean holds, String name, String message) {
        return new Reason("ScalingLimited", holds, name, message);
    }

    /** Completes the message. */
    Reason with(@Nullable Object detail) {
        return new Reason(condition, holds, name, message + detail);
    }
}

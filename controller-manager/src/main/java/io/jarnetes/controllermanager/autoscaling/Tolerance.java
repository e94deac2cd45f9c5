package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.objects.workloads.HorizontalPodAutoscaler;
import io.jarnetes.kubemodel.parts.ScalingRules;

/** The fractions by which a metric may be below and above its target without effect. */
record Tolerance(double down, double up) {

    static Tolerance of(HorizontalPodAutoscaler autoscaler, Settings settings) {
        double usual = settings.get(Tunable.AUTOSCALER_TOLERANCE);
        return new Tolerance(
                fraction(autoscaler.scaleDown(), usual), fraction(autoscaler.scaleUp(), usual));
    }

    private static double fraction(ScalingRules rules, double usual) {
        Quantity own = rules.tolerance();
        return own == null ? usual : own.value().doubleValue();
    }

    /**
     * @param ratio the metric's value divided by its target
     */
    boolean covers(double ratio) {
        return 1 - down <= ratio && ratio <= 1 + up;
    }
}

package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.kubemodel.Quantity;
import java.time.Instant;

/**
 * One pod's value of a metric.
 *
 * @param millis the value in thousandths
 * @param since when the measurement began
 */
record Sample(double millis, Instant since) {

    /** An amount in thousandths, rounded up. It is a double, so that no sum overflows. */
    static double millis(Quantity amount) {
        return Math.ceil(amount.value().scaleByPowerOfTen(3).doubleValue());
    }
}

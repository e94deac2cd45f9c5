package io.jarnetes.apiserver.server.capacity;

/**
 * Gives memory back to the system after a large clean-up. Only a full collection does that, and
 * nothing else causes one in a heap that has stopped growing. A timer would pause a large cluster
 * for seconds, again and again, and free nothing.
 */
final class HeapShrinker {

    /** The weight of about 4,000 Pods. Less isn't worth a pause. */
    private static final long LEAST_DELETED_BYTES = 128L << 20;

    /** A clean-up goes on as long as the weight falls by this much within the quiet time. */
    private static final long STEP_BYTES = 1 << 20;

    private static final int QUIET_SECONDS = 20;

    /** With the default interval, etcd compacts deleted keys within ten minutes. */
    private static final int COMPACTED_SECONDS = 11 * 60;

    private final Runnable collector;
    private long highest;
    private long atLastStep;
    private long afterCleanUp;
    private int secondsSinceStep;
    private int secondsUntilCompacted;

    HeapShrinker(Runnable collector) {
        this.collector = collector;
    }

    /** Must be called once a second, with the {@link Stored#weightBytes} of all objects. */
    void update(long weight) {
        highest = Math.max(highest, weight);
        // Only a new low is a step, so objects that come and go don't prolong a clean-up.
        if (!isMuchLess(weight, highest) || weight <= atLastStep - STEP_BYTES) {
            atLastStep = weight;
            secondsSinceStep = 0;
        }
        if (++secondsSinceStep > QUIET_SECONDS) {
            highest = weight;
            afterCleanUp = weight;
            secondsUntilCompacted = COMPACTED_SECONDS;
            collector.run();
        } else if (isMuchLess(afterCleanUp, weight)) {
            secondsUntilCompacted = 0;
        } else if (secondsUntilCompacted > 0 && --secondsUntilCompacted == 0) {
            collector.run();
        }
    }

    private static boolean isMuchLess(long weight, long than) {
        return than - weight >= Math.max(weight, LEAST_DELETED_BYTES);
    }
}

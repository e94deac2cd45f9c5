package io.jarnetes.base;

import java.time.Duration;

/**
 * Background work that can say whether it has anything to do, such as a work queue. A program's
 * {@link Supervisor} lists its activities, so that a test, or the reset of its cluster, can wait
 * until all are at rest.
 *
 * <p>Work that is handed on must be counted by the receiver before the giver is done with it.
 */
public interface Activity {
    /**
     * @param name for messages
     * @param busy whether work is running, or could run now; work that waits for a later time
     *     doesn't count
     * @param steps grows with each piece of work, so that two equal states that aren't busy prove
     *     that nothing ran between them
     */
    record State(String name, boolean busy, long steps) {}

    State state();

    /** Ends the backoff of all work that waits for another attempt. */
    default void retryNow() {}

    /** Whether the work can change objects. A reset neither pauses nor waits for other work. */
    default boolean writes() {
        return true;
    }

    /**
     * Waits for the work that is running, and begins no more until {@link #resume}. Only the queues
     * of controllers and nodes do this; other work goes on.
     *
     * @return false if the limit has passed first; then nothing is paused
     */
    default boolean pause(Duration limit) throws InterruptedException {
        return true;
    }

    /** Ends a pause. */
    default void resume() {}
}

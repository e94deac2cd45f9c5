package io.jarnetes.base;

/**
 * Background work that can say whether it has anything to do, such as a work queue. A program's
 * {@link Supervisor} lists its activities, so that a test can wait until all are at rest.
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
}

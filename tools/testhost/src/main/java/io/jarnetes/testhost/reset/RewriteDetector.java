package io.jarnetes.testhost.reset;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects objects that a controller writes again each time a reset undoes them.
 *
 * <p>A controller that still reacts to something that was undone stops as soon as it sees the
 * reset. One that reacts to the saved state itself, because that was saved before it had finished,
 * repeats its write each time. Undoing that would never end.
 */
final class RewriteDetector {

    /**
     * A stale controller of the user can write the same object twice or so, until its informer
     * catches up.
     */
    static final int ROUNDS = 5;

    /** Events don't count: a recorder writes one Event again for each similar thing it reports. */
    private static final String EVENTS = Restoration.PREFIX + "events/";

    private final Map<String, Integer> rounds = new HashMap<>();

    /**
     * Counts one more round.
     *
     * @param keys the keys that differ from the saved state now
     * @return whether one of them has been undone so often that it will always come back
     */
    boolean persistent(List<String> keys) {
        boolean persistent = false;
        for (String key : keys) {
            persistent |= !key.startsWith(EVENTS) && rounds.merge(key, 1, Integer::sum) > ROUNDS;
        }
        return persistent;
    }
}

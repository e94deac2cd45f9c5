package io.jarnetes.tests.simulation.cluster.checks;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the state besides the keys: membership, users and roles, leases and alarms. The first
 * member that applies an entry records its verdict and the state after it. Everybody must then have
 * the same: other members, the same member after a crash, and one that has installed a snapshot. A
 * refused request must leave the state as it was.
 */
public final class Ledger {
    private final TreeMap<Long, String> states = new TreeMap<>();
    private final Map<Long, String> verdicts = new HashMap<>();

    /**
     * To be called for each entry that may change the state, and each that was refused.
     *
     * @param refusal null if it was accepted
     */
    public void applied(long member, long index, @Nullable String refusal, String state) {
        String verdict = refusal == null ? "accepted" : "refused (" + refusal + ")";
        String first = verdicts.putIfAbsent(index, verdict);
        if (first != null && !first.equals(verdict)) {
            throw new AssertionError(
                    "%d has %s entry %d, which was first %s"
                            .formatted(member, verdict, index, first));
        }
        if (first == null && refusal == null) {
            states.put(index, state);
        }
        has(member, index, state);
    }

    /** Checks the state of a member that has applied everything up to this index. */
    public void has(long member, long index, String state) {
        Map.Entry<Long, String> last = states.floorEntry(index);
        if (last != null && !last.getValue().equals(state)) {
            throw new AssertionError(
                    "%d has at %d\n%s\nbut the last accepted request, at %d, left\n%s"
                            .formatted(member, index, state, last.getKey(), last.getValue()));
        }
    }
}

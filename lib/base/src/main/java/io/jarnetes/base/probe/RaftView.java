package io.jarnetes.base.probe;

import java.util.List;

/**
 * Raft's state on one member.
 *
 * @param leader an ID, or 0 for nobody; so is {@code vote}
 * @param lastTerms the terms of the last few entries, ending with that of {@code lastIndex}
 */
public record RaftView(
        Role role,
        long term,
        long leader,
        long vote,
        long lastIndex,
        long commit,
        long applied,
        List<Long> lastTerms) {

    public enum Role {
        FOLLOWER,
        PRE_CANDIDATE,
        CANDIDATE,
        LEADER
    }
}

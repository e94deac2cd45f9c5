package io.jarnetes.etcd.server.driver;

import io.jarnetes.etcd.raft.message.ConfState;

/**
 * The order in which members campaign if they all have the same reason at the same time: by id,
 * with a pause between them, so that they don't split the votes.
 */
final class CampaignTurns {
    private static final int TICKS_BETWEEN_MEMBERS = 2;

    private CampaignTurns() {}

    /**
     * How many ticks a member waits for those with lower ids.
     *
     * @param gone a voter that won't campaign; 0 for none
     */
    static long ticksBefore(long member, ConfState members, long gone) {
        long before =
                members.voters().stream()
                        .filter(v -> v != gone && Long.compareUnsigned(v, member) < 0)
                        .count();
        return before * TICKS_BETWEEN_MEMBERS;
    }
}

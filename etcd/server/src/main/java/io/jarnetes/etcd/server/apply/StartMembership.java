package io.jarnetes.etcd.server.apply;

import io.jarnetes.etcd.raft.message.ConfState;
import java.util.Set;

/**
 * What the conf changes up to the database's consistent index have left, for a member that starts.
 *
 * @param confState raft's configuration after all of them
 * @param madeChanges the indexes of those that will be replayed and weren't refused
 */
public record StartMembership(ConfState confState, Set<Long> madeChanges) {
    /** For an empty database. */
    public static final StartMembership NONE = new StartMembership(ConfState.EMPTY, Set.of());
}

package io.jarnetes.etcd.server.apply;

import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.storage.membership.Member;
import org.jspecify.annotations.Nullable;

/** The applier's calls to the rest of the member, all on the apply thread. */
public interface ApplyEvents {

    /** The next entry begins. */
    default void applying() {}

    /** An entry has ended that the database didn't have yet. */
    default void applied(Entry entry) {}

    /**
     * Passes a conf change to raft, with node id 0 if it was refused, and waits for the new
     * configuration.
     */
    ConfState applyConfChange(ConfChange change);

    /** The request with this id is done. It may have been proposed by another member. */
    void done(long requestId, ApplyResult result);

    /**
     * A request was applied, and the database now exceeds its quota. The receiver has to raise an
     * alarm first and complete the request after that, as in {@link #done}.
     */
    void outOfSpace(long requestId, ApplyResult result);

    /** A new leader's empty entry was applied, so all entries of earlier terms are applied, too. */
    void termBegun();

    /** A member was added, promoted or got other URLs; null if it was removed. */
    void memberChanged(long id, @Nullable Member member);

    /**
     * Reports how long a request took.
     *
     * @param op upstream's name for the kind of request
     */
    default void measured(String op, boolean refused, long nanos) {}

    /** A compaction was applied; its removals should now run in the background. */
    void compactionScheduled();
}

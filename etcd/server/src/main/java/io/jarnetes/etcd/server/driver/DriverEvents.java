package io.jarnetes.etcd.server.driver;

import io.jarnetes.etcd.raft.ReadState;
import io.jarnetes.etcd.raft.SoftState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.Snapshot;
import java.util.List;

/** Receives the driver's output. Called on its thread, so methods must not block. */
public interface DriverEvents {
    /** Leader or role changed. */
    void softState(SoftState state);

    /** These entries, which may be none, have reached this member's disk. */
    default void appended(List<Entry> entries) {}

    /** Entries to be applied, in order; all are on this member's disk. */
    void committed(List<Entry> entries);

    /**
     * A snapshot from the leader is on disk. The stores must be replaced before any later entries
     * are applied.
     */
    void snapshotSaved(Snapshot snapshot);

    void readStates(List<ReadState> states);

    /** A follower needs a snapshot; the database must be sent together with this message. */
    void snapshotWanted(Message message);
}

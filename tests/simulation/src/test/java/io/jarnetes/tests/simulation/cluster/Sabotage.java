package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.driver.DurableLog;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.tests.simulation.cluster.checks.Command;
import java.util.List;

/** The places where a fault can be planted. This class itself plants none. */
class Sabotage {
    /** The disk that the log is written to. */
    Disk disk(Disk disk) {
        return disk;
    }

    /** The log that the driver writes to. */
    DurableLog log(DurableLog log) {
        return log;
    }

    /** Whether a member skips a configuration change. */
    boolean dropsConfChange(long member) {
        return false;
    }

    /** The configuration that a member starts with, if it should be {@code recovered}. */
    ConfState startsWith(ConfState recovered, List<Entry> replayed) {
        return recovered;
    }

    /** Called when a member has refused a command. */
    void refused(Command command, Stores stores) {}

    /** Called when a leader's snapshot has replaced the database {@code old}. */
    void restored(Stores stores, Backend old) {}

    /** Whether members answer reads from their own state, without a quorum. */
    boolean readsWithoutQuorum() {
        return false;
    }

    /**
     * The revision at which a watcher continues after reconnecting, if it needs {@code revision}
     * next.
     */
    long resumesAt(long revision) {
        return revision;
    }
}

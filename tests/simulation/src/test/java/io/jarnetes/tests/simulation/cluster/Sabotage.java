package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.server.driver.DurableLog;
import io.jarnetes.etcd.storage.disk.Disk;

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

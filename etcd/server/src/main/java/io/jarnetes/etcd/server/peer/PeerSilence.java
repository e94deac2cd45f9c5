package io.jarnetes.etcd.server.peer;

import io.jarnetes.etcd.server.net.PeerDialer;
import java.util.concurrent.TimeUnit;

/**
 * Tells a silent peer from a pause of this process. When a whole machine has stood still, the read
 * time-outs of all members expire together. If they closed their connections then, the followers
 * would take the leader for lost and elect another. For the connection's event loop.
 */
final class PeerSilence {
    /** A time-out that is reported this long after the last bytes came late: we didn't run. */
    private static final long LATE_NANOS =
            TimeUnit.MILLISECONDS.toNanos(PeerDialer.READ_TIMEOUT_MILLIS + 500);

    private long heardAtNanos;
    private boolean excused;

    PeerSilence(long nowNanos) {
        this.heardAtNanos = nowNanos;
    }

    void heard(long nowNanos) {
        heardAtNanos = nowNanos;
        excused = false;
    }

    /** Judges a read time-out. After a late one, the peer gets one more period to speak. */
    boolean isPeersFault(long nowNanos) {
        if (excused || nowNanos - heardAtNanos < LATE_NANOS) {
            return true;
        }
        excused = true;
        return false;
    }
}

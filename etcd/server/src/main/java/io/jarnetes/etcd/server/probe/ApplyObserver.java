package io.jarnetes.etcd.server.probe;

import io.jarnetes.base.probe.ProbeEvent;
import io.jarnetes.etcd.raft.message.Entry;
import java.util.function.LongSupplier;

/**
 * Reports which entry has answered which request and created which revision. For the apply thread.
 */
public final class ApplyObserver {
    private final MemberProbe probe;
    private final LongSupplier revision;
    private boolean observing;
    private long beganNanos;
    private long revisionBefore;
    private long requestId;

    public ApplyObserver(MemberProbe probe, LongSupplier revision) {
        this.probe = probe;
        this.revision = revision;
    }

    public void applying() {
        observing = probe.isObserved();
        if (observing) {
            beganNanos = System.nanoTime();
            revisionBefore = revision.getAsLong();
            requestId = 0;
        }
    }

    public void answered(long id) {
        requestId = id;
    }

    public void applied(Entry entry) {
        if (observing) {
            long after = revision.getAsLong();
            probe.emit(
                    new ProbeEvent.Applied(
                            beganNanos,
                            probe.name(),
                            entry.index(),
                            entry.term(),
                            requestId,
                            after == revisionBefore ? 0 : after));
        }
    }
}

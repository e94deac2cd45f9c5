package io.jarnetes.etcd.server.peer;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.message.Ids;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Whether a peer is reachable, judging by the last attempt. */
final class PeerStatus {
    private final long id;
    private final Log log;
    private final PeerMetrics metrics;
    private final PeerRaft raft;
    private final BooleanSupplier streaming;
    private boolean active;
    private long sinceNanos;
    private volatile String version = "";

    /**
     * @param streaming whether messages go to the peer on a stream, instead of by POST
     */
    PeerStatus(PeerContext context, long id, BooleanSupplier streaming) {
        this.id = id;
        this.log = context.log();
        this.metrics = context.metrics();
        this.raft = context.raft();
        this.streaming = streaming;
    }

    void activate() {
        synchronized (this) {
            if (active) {
                return;
            }
            active = true;
            sinceNanos = System.nanoTime();
        }
        log.info("peer became active", "peer-id", Ids.hex(id));
        metrics.active(id, true);
        raft.peerActive(id);
    }

    /**
     * Notes a failure.
     *
     * @param action dial, read, write or heartbeat
     * @param source the stream or request that failed
     */
    void deactivate(String action, String source, String reason) {
        String error =
                "failed to " + action + " " + Ids.hex(id) + " on " + source + " (" + reason + ")";
        synchronized (this) {
            if (!active) {
                log.debug("peer deactivated again", "peer-id", Ids.hex(id), "error", error);
                return;
            }
            active = false;
        }
        log.warn(
                "peer became inactive (message send to peer failed)",
                "peer-id",
                Ids.hex(id),
                "error",
                error);
        metrics.active(id, false);
    }

    /**
     * Marks the peer as inactive after a failed POST. The failure is ignored while the message
     * stream is open, because nothing would mark the peer as active again.
     */
    synchronized void postFailed(String action, String source, String reason) {
        if (!streaming.getAsBoolean()) {
            deactivate(action, source, reason);
        }
    }

    /** The version that the peer reports; empty until it has done so. */
    String version() {
        return version;
    }

    void version(String told) {
        version = told;
    }

    synchronized boolean isActive() {
        return active;
    }

    synchronized @Nullable Duration activeFor() {
        return active ? Duration.ofNanos(System.nanoTime() - sinceNanos) : null;
    }
}

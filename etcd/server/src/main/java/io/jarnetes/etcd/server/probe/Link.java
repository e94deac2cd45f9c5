package io.jarnetes.etcd.server.probe;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Connections that share their faults: those of a member with its peers, or with its clients. */
final class Link {

    /** Beyond this a connection is closed, or on a slow link its bytes pass early. */
    static final long MAX_HELD_BYTES = 16 << 20;

    enum Mode {
        OPEN,
        /** Bytes wait, as TCP would keep them until the other side answers again. */
        HELD,
        CLOSED
    }

    private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
    private final AtomicLong heldBytes = new AtomicLong();
    private volatile Mode mode = Mode.OPEN;
    private volatile long delayNanos;

    void add(Channel channel) {
        channels.add(channel);
        channel.closeFuture().addListener(_ -> channels.remove(channel));
        if (mode != Mode.OPEN || delayNanos > 0) {
            gate(channel);
            updateSoon(channel);
        }
    }

    /** For one thread at a time. */
    void set(Mode next, Duration delay) {
        if (next != mode || delay.toNanos() != delayNanos) {
            mode = next;
            delayNanos = delay.toNanos();
            channels.forEach(this::updateSoon);
        }
    }

    private void updateSoon(Channel channel) {
        channel.eventLoop()
                .execute(() -> {
                    if (channel.isOpen()) {
                        gate(channel).update();
                    }
                });
    }

    private Gate gate(Channel channel) {
        Gate gate = channel.pipeline().get(Gate.class);
        if (gate == null) {
            gate = new Gate(this);
            channel.pipeline().addFirst(gate);
        }
        return gate;
    }

    Mode mode() {
        return mode;
    }

    long delayNanos() {
        return delayNanos;
    }

    /**
     * Counts bytes that wait, or with a negative number no longer do; false if they are too many.
     */
    boolean hold(long bytes) {
        return heldBytes.addAndGet(bytes) <= MAX_HELD_BYTES;
    }
}

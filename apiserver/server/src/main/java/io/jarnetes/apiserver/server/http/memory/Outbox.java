package io.jarnetes.apiserver.server.http.memory;

import io.jarnetes.net.server.ResponseClosedException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes of one response that haven't left yet, and blocks its writer if they are many.
 */
public final class Outbox {

    private static final int MAX_UNSENT_BYTES = 256 * 1024;
    private static final int PART_BYTES = 64 * 1024;

    /** Replaces both limits while the server's {@link Backlog} is crowded. */
    private static final int CROWDED_BYTES = 8 * 1024;

    private final Channel channel;
    private final Backlog backlog;
    private final Holder holder;
    private final AtomicLong unsentBytes = new AtomicLong();
    private volatile @Nullable Thread waiter;
    private volatile long progressAt;

    public Outbox(Channel channel, Backlog backlog, Holder holder) {
        this.channel = channel;
        this.backlog = backlog;
        this.holder = holder;
    }

    /** How many bytes the next message should have at most. */
    public int partBytes() {
        return backlog.crowded() ? CROWDED_BYTES : PART_BYTES;
    }

    /** The promise with which a message of this size has to be written. */
    public ChannelPromise promise(int bytes) {
        unsentBytes.addAndGet(bytes);
        backlog.addUnsent(bytes);
        return channel.newPromise().addListener(write -> sent(bytes, write.isSuccess()));
    }

    private void sent(int bytes, boolean success) {
        backlog.addUnsent(-bytes);
        long left = unsentBytes.addAndGet(-bytes);
        if (!success) {
            holder.cancel();
        } else if (waiter != null) {
            progressAt = System.nanoTime();
            if (left <= MAX_UNSENT_BYTES / 2) {
                wake();
            }
        }
    }

    public boolean full() {
        long unsent = unsentBytes.get();
        return unsent >= CROWDED_BYTES && (unsent >= MAX_UNSENT_BYTES || backlog.crowded());
    }

    /**
     * Blocks while the client reads slowly.
     *
     * @param held what stays in memory meanwhile
     * @throws ResponseClosedException if the client is gone
     */
    public void awaitRoom(byte[] held) {
        if (full() && !holder.closed()) {
            channel.flush();
            progressAt = System.nanoTime();
            waiter = Thread.currentThread();
            try {
                backlog.block(holder, held);
                park();
            } finally {
                waiter = null;
                backlog.unblock(holder);
            }
        }
        if (holder.closed()) {
            throw new ResponseClosedException("the client closed the connection");
        }
    }

    private void park() {
        while (full() && !holder.closed()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new ResponseClosedException("interrupted while waiting for a slow client");
            }
            LockSupport.park(this);
        }
    }

    /** Lets a blocked writer check again whether its client is gone. */
    public void wake() {
        LockSupport.unpark(waiter);
    }

    /** See {@link Holder#stalledNanos}. */
    public long stalledNanos() {
        return waiter == null ? 0 : System.nanoTime() - progressAt;
    }
}

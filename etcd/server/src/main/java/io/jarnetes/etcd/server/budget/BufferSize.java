package io.jarnetes.etcd.server.budget;

import io.jarnetes.etcd.rpc.wire.Refusal;

/** Counts a buffer that grows and shrinks in a {@link Share}. The buffer's owner guards it. */
public final class BufferSize {
    /** Smaller buffers are part of the fixed amount of each request and connection. */
    private static final int UNCOUNTED_BYTES = 1 << 10;

    private final Share share;
    private long counted;

    public BufferSize(Share share) {
        this.share = share;
    }

    /** See {@link Share#add}. */
    public void set(long bytes) {
        long more = growth(bytes);
        share.add(more);
        counted += more;
    }

    /** See {@link Share#reserve}. */
    public void reserve(long bytes) throws Refusal {
        long more = growth(bytes);
        share.reserve(more);
        counted += more;
    }

    private long growth(long bytes) {
        return (bytes < UNCOUNTED_BYTES ? 0 : bytes) - counted;
    }
}

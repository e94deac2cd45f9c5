package io.jarnetes.etcd.server.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a request that has not arrived completely. All such requests on a member's peer port
 * share one allowance. For the connection's event loop.
 */
final class ArrivingBody {
    private final Semaphore allowance;
    private final int maxBytes;
    private final ByteBuf bytes = Unpooled.buffer(0);
    private int taken;

    /**
     * @param allowance has a permit for each byte
     */
    ArrivingBody(Semaphore allowance, int maxBytes) {
        this.allowance = allowance;
        this.maxBytes = maxBytes;
    }

    /** Adds a piece; returns the refusal if there is no room for it. */
    PeerEndpoint.@Nullable Response add(ByteBuf piece) {
        int size = piece.readableBytes();
        if (size > maxBytes - taken) {
            return PeerEndpoint.Response.error(413, "request body too large");
        }
        if (!allowance.tryAcquire(size)) {
            return PeerEndpoint.Response.error(503, "too many bytes of unfinished requests");
        }
        taken += size;
        bytes.writeBytes(piece);
        return null;
    }

    ByteBuf bytes() {
        return bytes;
    }

    void release() {
        allowance.release(taken);
        bytes.release();
    }
}

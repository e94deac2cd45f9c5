package io.jarnetes.etcd.server.grpc;

import io.grpc.Status;
import io.jarnetes.etcd.rpc.Frames;
import io.jarnetes.etcd.rpc.OutgoingData;
import io.jarnetes.etcd.rpc.wire.SendWindow;
import io.jarnetes.etcd.server.budget.BufferSize;
import io.jarnetes.etcd.server.budget.Share;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a service has answered to one call, and what isn't sent yet. The service adds on any thread,
 * and the connection's {@link Outbox} writes.
 *
 * <p>{@code this} guards all state.
 */
final class Responses {
    /** A service that streams should pause when this many bytes are waiting. */
    private static final int ENOUGH_BYTES = 32 << 10;

    /** What is left to do after a write. */
    enum Rest {
        /** Nothing, until the service answers again or the client widens the call's window. */
        NOTHING,
        /** More data could follow at once. */
        DATA,
        /** The trailers are written, so the call is over. */
        ENDED
    }

    private final int stream;
    private final OutgoingData data = new OutgoingData();
    private final BufferSize size;
    private @Nullable Status status;

    /** Null for gRPC. */
    private @Nullable Map<String, String> httpHeaders;

    private int httpStatus;
    private boolean headersDue;
    private boolean headersSent;
    private boolean over;

    /** Whether the call is in one of the outbox's queues. */
    private boolean queued;

    /** Whether the service may be waiting to hear that it can send again. */
    private boolean paused;

    Responses(int stream, Share share) {
        this.stream = stream;
        this.size = new BufferSize(share);
    }

    /**
     * What unsent bytes count in the budget. Large messages are outside the heap, where there is as
     * much room again; small ones come with objects.
     */
    static long cost(long bytes) {
        return bytes / 2 + 2 * Math.min(bytes, ENOUGH_BYTES);
    }

    // Each of the next five methods returns whether the call must now be given to the outbox.

    synchronized boolean addHeaders() {
        headersDue = true;
        return enqueue();
    }

    synchronized boolean addHttpHeaders(int code, Map<String, String> headers) {
        httpStatus = code;
        httpHeaders = headers;
        return addHeaders();
    }

    synchronized boolean add(List<ByteBuf> message) {
        if (over || status != null) {
            message.forEach(ByteBuf::release);
            return false;
        }
        data.add(message);
        size.set(cost(data.bytes()));
        paused |= data.bytes() >= ENOUGH_BYTES;
        return addHeaders();
    }

    /** The first status counts. */
    synchronized boolean close(Status last) {
        if (status == null) {
            status = last;
        }
        return enqueue();
    }

    synchronized boolean widenWindow(int bytes) {
        data.widenWindow(bytes);
        return data.bytes() > 0 && enqueue();
    }

    private boolean enqueue() {
        boolean needed = !queued && !over;
        queued = true;
        return needed;
    }

    synchronized boolean isReady() {
        return data.bytes() < ENOUGH_BYTES && status == null && !over;
    }

    /** Whether the service should now hear that it can send again; true once for each pause. */
    synchronized boolean resumes() {
        boolean resumes = paused && isReady();
        paused &= !resumes;
        return resumes;
    }

    /** Writes the headers, at most one frame of data, and the trailers, as far as they are due. */
    synchronized Rest write(Frames frames, ResponseHeaders headers, SendWindow window) {
        if (over) {
            return Rest.NOTHING;
        }
        if (headersDue && !headersSent) {
            headersSent = true;
            frames.headers(
                    stream,
                    httpHeaders == null ? headers.headers() : headers.http(httpStatus, httpHeaders),
                    false);
        }
        data.write(frames, stream, window, false);
        size.set(cost(data.bytes()));
        if (data.bytes() == 0 && status != null) {
            over = true;
            if (httpHeaders != null) {
                frames.data(stream, 0, true);
            } else {
                frames.headers(
                        stream,
                        headersSent ? headers.trailers(status) : headers.trailersOnly(status),
                        true);
            }
            return Rest.ENDED;
        }
        queued = data.sendable(window) > 0;
        return queued ? Rest.DATA : Rest.NOTHING;
    }

    /** Drops what is waiting, and everything that the service adds later. */
    synchronized void discard() {
        over = true;
        data.discard();
    }
}

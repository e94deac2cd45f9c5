package io.jarnetes.etcd.ctl.client;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.etcd.ctl.rpc.BlockingCall;
import io.jarnetes.etcd.ctl.rpc.Deadline;
import io.jarnetes.etcd.ctl.rpc.RpcException;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchProgressRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.WatchPosition;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One watch, which continues on another member if a connection is lost. One thread receives its
 * events; others may request progress and close it.
 */
public final class Watch implements AutoCloseable {
    private static final String NAME = "Watch/Watch";
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Client client;
    private final WatchCreateRequest request;
    private final WatchPosition position;
    private volatile @Nullable BlockingCall call;
    private volatile boolean closed;

    /** The watch is opened by the first call of {@link #next}. */
    public Watch(Client client, WatchCreateRequest request) {
        this.client = client;
        this.request = request;
        this.position = new WatchPosition(request.getStartRevision());
    }

    /**
     * Waits for events, a progress report or the end of the watch.
     *
     * @throws ClientException if the member refuses it, or the watch was closed
     */
    public WatchResponse next() {
        while (true) {
            try {
                WatchResponse response = receive();
                boolean created = response.getCreated() && !response.getCanceled();
                if (created) {
                    position.created(response.getHeader().getRevision());
                    continue;
                }
                int events = response.getEventsCount();
                if (events > 0) {
                    position.delivered(response.getEvents(events - 1).getKv().getModRevision());
                } else if (!response.getCanceled()) {
                    position.delivered(response.getHeader().getRevision());
                }
                return response;
            } catch (RpcException e) {
                if (closed || e.code() != Code.UNAVAILABLE && e.code() != Code.INTERNAL) {
                    throw ClientException.of(e);
                }
                call = null;
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private WatchResponse receive() {
        BlockingCall current = call;
        if (current == null) {
            current = client.stream(NAME, true, Deadline.NEVER, Deadline.NEVER);
            WatchRequest.Builder create =
                    WatchRequest.newBuilder()
                            .setCreateRequest(
                                    request.toBuilder().setStartRevision(position.next()));
            current.send(create.build().toByteArray(), false);
            // Set this only after the watch was created: a member answers an earlier progress
            // request at once, before the watch has caught up.
            call = current;
        }
        byte[] message = current.receive();
        if (message == null) {
            throw new RpcException(Code.UNAVAILABLE, "the member ended the watch");
        }
        try {
            return WatchResponse.parseFrom(message);
        } catch (InvalidProtocolBufferException e) {
            throw new RpcException(Code.DATA_LOSS, "a member's event can't be decoded: " + e);
        }
    }

    /** Requests a progress report. */
    public void requestProgress() {
        BlockingCall current = call;
        if (current != null) {
            current.send(
                    WatchRequest.newBuilder()
                            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                            .build()
                            .toByteArray(),
                    false);
        }
    }

    @Override
    public void close() {
        closed = true;
        BlockingCall current = call;
        if (current != null) {
            current.close();
        }
    }
}

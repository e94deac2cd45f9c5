package io.jarnetes.etcd.client;

import io.grpc.Status;
import io.jarnetes.etcd.client.grpc.MemberCall;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one lease alive: renews it after a third of its time to live, and on another member when a
 * stream breaks. All state belongs to one event loop.
 */
public final class LeaseKeeper implements AutoCloseable {
    private static final long RETRY_MILLIS = 500;

    /** Receives a lease's events on an event loop, so it must not block. */
    public interface Listener {
        /** The lease was renewed and lives this long from now. */
        default void onAlive(long ttlSeconds) {}

        /**
         * The lease is no longer kept.
         *
         * @param reason null if the lease expired or was revoked; otherwise the failure of the
         *     renewal or of this listener
         */
        void onLost(@Nullable EtcdException reason);
    }

    private final Calls calls;
    private final long id;
    private final Listener listener;
    private final EventLoop loop;
    private boolean closed;
    private @Nullable Stream stream;

    LeaseKeeper(Calls calls, long id, Listener listener) {
        this.calls = calls;
        this.id = id;
        this.listener = listener;
        this.loop = calls.endpoints().loop();
    }

    void start() {
        loop.execute(() -> run(this::open));
    }

    /**
     * Reports any failure as the loss of the lease. The event loop would only log it, and the lease
     * would expire unnoticed.
     */
    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            lost(EtcdException.of(e));
        }
    }

    private void open() {
        if (!closed) {
            stream = new Stream();
        }
    }

    private void ask() {
        if (!closed && stream != null) {
            stream.call.send(request());
        }
    }

    private void received(long ttlSeconds) {
        if (ttlSeconds <= 0) {
            lost(null);
        } else {
            listener.onAlive(ttlSeconds);
            loop.schedule(() -> run(this::ask), ttlSeconds * 1000 / 3, TimeUnit.MILLISECONDS);
        }
    }

    private void broken(Status status) {
        stream = null;
        if (calls.mayReopen(status)) {
            loop.schedule(() -> run(this::open), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            lost(new EtcdException(status));
        }
    }

    private void lost(@Nullable EtcdException reason) {
        if (!closed) {
            end();
            listener.onLost(reason);
        }
    }

    private void end() {
        closed = true;
        if (stream != null) {
            stream.call.cancel("the lease is no longer kept");
        }
    }

    /** Stops renewing the lease, which then expires by itself. */
    @Override
    public void close() {
        loop.execute(this::end);
    }

    private LeaseKeepAliveRequest request() {
        return LeaseKeepAliveRequest.newBuilder().setID(id).build();
    }

    private final class Stream implements MemberCall.Listener<LeaseKeepAliveResponse> {
        private final MemberCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> call =
                calls.endpoints()
                        .start(
                                LeaseGrpc.getLeaseKeepAliveMethod(),
                                request(),
                                MemberCall.Options.WITH_LEADER,
                                this);

        @Override
        public void onMessage(LeaseKeepAliveResponse response) {
            if (!closed) {
                run(() -> received(response.getTTL()));
            }
        }

        @Override
        public void onClose(Status status, boolean sent) {
            if (!closed) {
                run(() -> broken(status));
            }
        }
    }
}

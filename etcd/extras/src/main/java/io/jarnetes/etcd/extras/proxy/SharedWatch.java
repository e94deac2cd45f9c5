package io.jarnetes.etcd.extras.proxy;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.wire.WatchPosition;
import io.netty.channel.EventLoopGroup;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One watch on a member, shared by all clients that watch the same. After a lost connection it
 * continues on another member. For any thread; responses are sent under its lock, so they stay in
 * order.
 */
final class SharedWatch {
    private static final long RETRY_MILLIS = 100;

    /** A client that shares this watch. */
    interface Watcher {
        void created(ResponseHeader header);

        /**
         * @param response events, a progress report or a cancellation; its watch id still has to be
         *     replaced
         */
        void response(WatchResponse response);

        /** A member refused the stream itself. */
        void failed(Status status);
    }

    private final Members members;
    private final EventLoopGroup loops;
    private final Context context;
    private final WatchCreateRequest request;
    private final Runnable onEnd;
    private final Set<Watcher> watchers = new LinkedHashSet<>();
    private @Nullable ResponseHeader header;
    private final WatchPosition position;
    private @Nullable ClientCallStreamObserver<WatchRequest> call;
    private boolean ended;

    /**
     * @param request the request for the members
     * @param onEnd called when the watch has ended and nobody can join it any more
     */
    SharedWatch(
            Members members,
            EventLoopGroup loops,
            Context context,
            WatchCreateRequest request,
            Runnable onEnd) {
        this.members = members;
        this.loops = loops;
        this.request = request;
        this.onEnd = onEnd;
        this.position = new WatchPosition(request.getStartRevision());
        this.context = context;
    }

    /** Joins the watch; returns false if it has already ended. */
    synchronized boolean join(Watcher watcher) {
        if (ended) {
            return false;
        }
        boolean first = watchers.isEmpty() && call == null;
        watchers.add(watcher);
        if (header != null) {
            watcher.created(header);
        }
        if (first) {
            context.run(this::begin);
        }
        return true;
    }

    void leave(Watcher watcher) {
        synchronized (this) {
            if (!watchers.remove(watcher) || !watchers.isEmpty() || ended) {
                return;
            }
            end();
        }
        onEnd.run();
    }

    synchronized int size() {
        return watchers.size();
    }

    private synchronized void end() {
        ended = true;
        if (call != null) {
            call.cancel("the last watcher is gone", null);
        }
    }

    private synchronized void begin() {
        if (ended) {
            return;
        }
        WatchCreateRequest now = request.toBuilder().setStartRevision(position.next()).build();
        WatchGrpc.newStub(members)
                .watch(
                        new ClientResponseObserver<WatchRequest, WatchResponse>() {
                            @Override
                            public void beforeStart(ClientCallStreamObserver<WatchRequest> begun) {
                                call = begun;
                            }

                            @Override
                            public void onNext(WatchResponse response) {
                                received(response);
                            }

                            @Override
                            public void onError(Throwable failure) {
                                lost(Status.fromThrowable(failure));
                            }

                            @Override
                            public void onCompleted() {
                                lost(Status.UNAVAILABLE);
                            }
                        })
                .onNext(WatchRequest.newBuilder().setCreateRequest(now).build());
    }

    private void received(WatchResponse response) {
        boolean over = response.getCanceled();
        synchronized (this) {
            if (ended) {
                return;
            }
            boolean first = header == null;
            header = response.getHeader();
            if (response.getCreated() && !over && first) {
                watchers.forEach(watcher -> watcher.created(response.getHeader()));
            }
            advance(response);
            if (!response.getCreated() || over) {
                List.copyOf(watchers).forEach(watcher -> watcher.response(response));
            }
            if (over) {
                end();
            }
        }
        if (over) {
            onEnd.run();
        }
    }

    private void advance(WatchResponse response) {
        long revision = response.getHeader().getRevision();
        if (response.getCreated()) {
            position.created(revision);
        } else if (response.getEventsCount() > 0) {
            position.delivered(response.getEventsList().getLast().getKv().getModRevision());
        } else {
            position.delivered(revision);
        }
    }

    /** Starts the watch again at another member, unless it was refused. */
    private void lost(Status status) {
        boolean refused =
                switch (status.getCode()) {
                    case UNAUTHENTICATED,
                            PERMISSION_DENIED,
                            INVALID_ARGUMENT,
                            UNIMPLEMENTED,
                            RESOURCE_EXHAUSTED ->
                            true;
                    default -> false;
                };
        synchronized (this) {
            if (ended) {
                return;
            }
            if (!refused) {
                loops.schedule(() -> context.run(this::begin), RETRY_MILLIS, TimeUnit.MILLISECONDS);
                return;
            }
            List.copyOf(watchers).forEach(watcher -> watcher.failed(status));
            end();
        }
        onEnd.run();
    }
}

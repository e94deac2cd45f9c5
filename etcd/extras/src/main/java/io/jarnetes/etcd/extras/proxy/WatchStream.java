package io.jarnetes.etcd.extras.proxy;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.v3rpc.call.Rpc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A client's stream of watches. A request is read only when the previous one is answered, because
 * clients match the answers to their requests by order.
 */
final class WatchStream implements StreamObserver<WatchRequest> {
    /**
     * How much data may wait for a client that doesn't read. With more, its stream ends, and the
     * client may start again.
     */
    private static final long MAX_UNREAD_BYTES = 16L << 20;

    /** An estimate of the memory of a watch and its call to a member, without its keys. */
    private static final int WATCH_BYTES = 2 << 10;

    private final Executor loop = Context.current().fixedContextExecutor(Rpc.here());
    private final Share share = Objects.requireNonNull(Members.share());
    private final WatchProxy proxy;
    private final Namespace namespace;
    private final ProxyMetrics metrics;
    private final ServerCallStreamObserver<WatchResponse> client;
    private final Map<Long, One> watches = new HashMap<>();
    private long nextId;
    private long unreadBytes;
    private boolean ended;

    WatchStream(
            WatchProxy proxy,
            Namespace namespace,
            ProxyMetrics metrics,
            ServerCallStreamObserver<WatchResponse> client) {
        this.proxy = proxy;
        this.namespace = namespace;
        this.metrics = metrics;
        this.client = client;
        client.setOnCancelHandler(this::leave);
        client.setOnCloseHandler(this::leave);
        client.setOnReadyHandler(this::read);
        client.disableAutoRequest();
        client.request(1);
    }

    /** In a task of its own, because the caller may hold the lock of a watch. */
    private void readNext() {
        loop.execute(() -> client.request(1));
    }

    /** One watch of this stream. */
    private final class One implements SharedWatch.Watcher {
        private final long id;
        private final boolean progress;
        private final long bytes;
        private volatile @Nullable SharedWatch watch;
        private volatile @Nullable ResponseHeader last;

        One(long id, boolean progress, long bytes) {
            this.bytes = bytes;
            this.id = id;
            this.progress = progress;
        }

        ResponseHeader header() {
            ResponseHeader known = last;
            return known == null ? ResponseHeader.getDefaultInstance() : known;
        }

        @Override
        public void created(ResponseHeader header) {
            last = header;
            send(
                    WatchResponse.newBuilder()
                            .setHeader(header)
                            .setWatchId(id)
                            .setCreated(true)
                            .build());
            readNext();
        }

        @Override
        public void response(WatchResponse response) {
            // A watch that was refused at its start has no id. At a later member, it just ends.
            boolean refused = last == null;
            last = response.getHeader();
            if (response.getEventsCount() == 0 && !response.getCanceled() && !progress) {
                return;
            }

            WatchResponse.Builder outer =
                    response.toBuilder()
                            .setWatchId(refused ? -1 : id)
                            .setCreated(refused)
                            .clearEvents();
            response.getEventsList().forEach(event -> outer.addEvents(namespace.out(event)));
            metrics.events.add(response.getEventsCount());
            send(outer.build());
            if (response.getCanceled()) {
                remove(id);
            }
            if (refused) {
                readNext();
            }
        }

        @Override
        public void failed(Status status) {
            fail(status);
        }
    }

    @Override
    public void onNext(WatchRequest request) {
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> permit(request.getCreateRequest());
            case CANCEL_REQUEST -> {
                cancel(request.getCancelRequest().getWatchId());
                readNext();
            }
            // Like upstream's proxy, doesn't answer these requests.
            case PROGRESS_REQUEST, REQUESTUNION_NOT_SET -> readNext();
        }
    }

    private void permit(WatchCreateRequest request) {
        proxy.permit(request)
                .whenCompleteAsync(
                        (counted, failure) -> {
                            try {
                                if (failure == null) {
                                    create(request);
                                } else {
                                    refuse(
                                            ResponseHeader.getDefaultInstance(),
                                            String.valueOf(
                                                    Status.fromThrowable(failure)
                                                            .getDescription()));
                                }
                            } catch (Refusal e) {
                                refuse(counted.getHeader(), e.description());
                            }
                        },
                        loop);
    }

    private void refuse(ResponseHeader header, String reason) {
        send(
                WatchResponse.newBuilder()
                        .setHeader(header)
                        .setWatchId(-1)
                        .setCreated(true)
                        .setCanceled(true)
                        .setCancelReason(reason)
                        .build());
        readNext();
    }

    private void create(WatchCreateRequest request) throws Refusal {
        One one;
        synchronized (this) {
            long id = request.getWatchId();
            One other = id == 0 ? null : watches.get(id);
            if (other != null) {
                refuse(other.header(), "mvcc: duplicate watch ID provided on the WatchStream");
                return;
            }
            long bytes = WATCH_BYTES + 2L * request.getSerializedSize();
            share.reserve(bytes);
            while (id == 0 && watches.containsKey(nextId)) {
                nextId++;
            }
            one = new One(id == 0 ? nextId++ : id, request.getProgressNotify(), bytes);
            watches.put(one.id, one);
        }
        SharedWatch watch = proxy.join(request, one);
        one.watch = watch;
        synchronized (this) {
            if (!ended && watches.containsKey(one.id)) {
                return;
            }
        }
        watch.leave(one);
    }

    private void cancel(long id) {
        One one = remove(id);
        if (one == null) {
            return;
        }
        SharedWatch watch = one.watch;
        if (watch != null) {
            watch.leave(one);
        }
        send(
                WatchResponse.newBuilder()
                        .setHeader(one.header())
                        .setWatchId(id)
                        .setCanceled(true)
                        .build());
    }

    private synchronized @Nullable One remove(long id) {
        One one = watches.remove(id);
        if (one != null) {
            share.add(-one.bytes);
        }
        return one;
    }

    private synchronized void send(WatchResponse response) {
        if (ended) {
            return;
        }
        unreadBytes = client.isReady() ? 0 : unreadBytes + response.getSerializedSize();
        if (unreadBytes > MAX_UNREAD_BYTES) {
            fail(Status.CANCELLED.withDescription("etcdserver: the watcher reads too slowly"));
        } else {
            client.onNext(response);
        }
    }

    private synchronized void read() {
        unreadBytes = 0;
    }

    private synchronized void fail(Status status) {
        if (!ended) {
            ended = true;
            client.onError(status.asRuntimeException());
        }
    }

    private void leave() {
        List<One> all;
        synchronized (this) {
            ended = true;
            all = new ArrayList<>(watches.values());
            watches.clear();
        }
        for (One one : all) {
            SharedWatch watch = one.watch;
            if (watch != null) {
                watch.leave(one);
            }
        }
    }

    @Override
    public void onError(Throwable failure) {
        leave();
    }

    @Override
    public void onCompleted() {
        leave();
        client.onCompleted();
    }
}

package io.jarnetes.etcd.extras.proxy;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A client's stream of watches. */
final class WatchStream implements StreamObserver<WatchRequest> {
    /**
     * How much data may wait for a client that doesn't read. With more, its stream ends, and the
     * client may start again.
     */
    private static final long MAX_UNREAD_BYTES = 16L << 20;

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
    }

    /** One watch of this stream. */
    private final class One implements SharedWatch.Watcher {
        private final long id;
        private final boolean progress;
        private volatile @Nullable SharedWatch watch;
        private volatile @Nullable ResponseHeader last;

        One(long id, boolean progress) {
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
        }

        @Override
        public void response(WatchResponse response) {
            last = response.getHeader();
            if (response.getEventsCount() == 0 && !response.getCanceled() && !progress) {
                return;
            }
            // A watch that was refused at its start has no id.
            boolean refused = response.getCreated();
            WatchResponse.Builder outer =
                    response.toBuilder().setWatchId(refused ? -1 : id).clearEvents();
            response.getEventsList().forEach(event -> outer.addEvents(namespace.out(event)));
            metrics.events.add(response.getEventsCount());
            send(outer.build());
            if (response.getCanceled()) {
                remove(id);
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
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
            // Like upstream's proxy, doesn't answer these requests.
            case PROGRESS_REQUEST, REQUESTUNION_NOT_SET -> {}
        }
    }

    private void create(WatchCreateRequest request) {
        One one;
        synchronized (this) {
            long id = request.getWatchId();
            One other = id == 0 ? null : watches.get(id);
            if (other != null) {
                send(
                        WatchResponse.newBuilder()
                                .setHeader(other.header())
                                .setWatchId(-1)
                                .setCreated(true)
                                .setCanceled(true)
                                .setCancelReason(
                                        "mvcc: duplicate watch ID provided on the WatchStream")
                                .build());
                return;
            }
            while (id == 0 && watches.containsKey(nextId)) {
                nextId++;
            }
            one = new One(id == 0 ? nextId++ : id, request.getProgressNotify());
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
        return watches.remove(id);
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

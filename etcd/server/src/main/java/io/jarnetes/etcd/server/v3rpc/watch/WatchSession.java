package io.jarnetes.etcd.server.v3rpc.watch;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.server.apply.Messages;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.budget.BufferSize;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.member.Caller;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.metrics.LatencyMetrics;
import io.jarnetes.etcd.server.probe.MemberProbe;
import io.jarnetes.etcd.server.v3rpc.call.Rpc;
import io.jarnetes.etcd.storage.mvcc.kv.MvccException;
import io.jarnetes.etcd.storage.mvcc.watch.WatchConsumer;
import io.jarnetes.etcd.storage.mvcc.watch.WatchStream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One watch stream. The store offers responses from any thread into a bounded queue; everything
 * else happens on the call's event loop, so a created answer always goes out before the first
 * events of its watcher.
 */
final class WatchSession
        implements StreamObserver<WatchRequest>, LeaderLosses.Stream, WatchConsumer {
    /** An estimate of a watcher's memory, without its keys. */
    private static final int WATCHER_BYTES = 512;

    private static final String TOO_LARGE =
            "etcdserver: the events of one revision are too large for the server's memory; watch with fragments";
    private static final ByteString ZERO_KEY = ByteString.copyFrom(new byte[1]);

    private final Rpc rpc;
    private final EtcdMember member;
    private final ServerCallStreamObserver<WatchResponse> call;
    private final Executor loop;
    private final Caller caller;
    private final WatchStream stream;
    private final Map<Long, Watched> watched = new HashMap<>();
    private final Share share;
    private final WatchQueue queue;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final WatchMessages messages;
    private final BufferSize sendingSize;

    /** The events whose first messages were sent. */
    private @Nullable EventMessages sending;

    /**
     * A request that waits for those, because clients drop fragments if something comes between.
     */
    private @Nullable WatchRequest deferred;

    /** Whether the store has events that the queue has refused. */
    private volatile boolean behind;

    private volatile boolean over;
    private volatile @Nullable Future<?> nextReport;

    /** The options of one watcher. */
    private static final class Watched {
        final boolean prevKv;
        final boolean fragment;
        final boolean progress;
        final long bytes;

        /** Whether nothing was sent since progress was last due. */
        boolean quiet = true;

        /** The store's revision when the watcher was created. */
        long since;

        Watched(WatchCreateRequest request) {
            prevKv = request.getPrevKv();
            fragment = request.getFragment();
            progress = request.getProgressNotify();
            bytes = WATCHER_BYTES + 2L * (request.getKey().size() + request.getRangeEnd().size());
        }
    }

    WatchSession(
            Rpc rpc, ServerCallStreamObserver<WatchResponse> call, Executor loop, Caller caller) {
        this.rpc = rpc;
        this.member = rpc.member();
        this.call = call;
        this.loop = loop;
        this.caller = caller;
        this.share = rpc.share();
        this.queue = new WatchQueue(share, call::isReady);
        this.sendingSize = new BufferSize(share);
        this.stream = member.stores().mvcc().newWatchStream(this);
        this.messages = new WatchMessages(member);
    }

    void open() {
        call.setOnReadyHandler(guarded(this::drain));
        call.setOnCancelHandler(this::end);
        call.disableAutoRequest();
        call.request(1);
    }

    // Called by the store, on any thread

    @Override
    public boolean hasRoom() {
        return !behind || queue.isIdle();
    }

    @Override
    public boolean offer(io.jarnetes.etcd.storage.mvcc.watch.WatchResponse response) {
        if (over) {
            return true;
        }
        if (!queue.offer(response)) {
            behind = true;
            return false;
        }
        schedule();
        return true;
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            loop.execute(
                    guarded(() -> {
                        scheduled.set(false);
                        drain();
                    }));
        }
    }

    /**
     * Ends the stream if the work fails, so that its client starts again from its last revision.
     * The event loop would only log the failure, and the client would wait for ever.
     */
    private Runnable guarded(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                member.log().warn("a watch stream failed", "error", e);
                if (!over) {
                    end();
                    call.onError(Status.INTERNAL.withDescription(e.toString()).asException());
                }
                member.supervisor().check(e);
            }
        };
    }

    // On the event loop

    private void drain() {
        while (!over && call.isReady()) {
            if (sending != null) {
                sendNext(sending);
                continue;
            }
            var response = queue.poll();
            if (response == null) {
                catchUp();
                return;
            }
            LatencyMetrics latencies = member.metrics().latencies();
            long began = latencies == null ? 0 : System.nanoTime();
            send(response);
            if (latencies != null) {
                latencies.watched(response.events().size(), began);
            }
        }
    }

    private void catchUp() {
        if (behind) {
            behind = false;
            member.syncWatchersNow();
        }
    }

    private void sendNext(EventMessages events) {
        WatchResponse message = events.next();
        call.onNext(message == null ? giveUp(events.watchId()) : message);
        if (message != null && events.hasNext()) {
            if (sending == null) {
                sending = events;
                sendingSize.set(events.bytes());
            }
            return;
        }
        sending = null;
        sendingSize.set(0);
        WatchRequest request = deferred;
        if (request != null) {
            deferred = null;
            onNext(request);
        }
    }

    /** Ends one watcher; the others of the stream go on. */
    private WatchResponse giveUp(long id) {
        member.log().warn("cancelled a watcher", "watch-id", id, "error", TOO_LARGE);
        remove(id);
        return messages.failed(id, stream.revision(), TOO_LARGE);
    }

    private void control(WatchResponse response) {
        LatencyMetrics latencies = member.metrics().latencies();
        long began = latencies == null ? 0 : System.nanoTime();
        call.onNext(response);
        if (latencies != null) {
            latencies.controlled(began);
        }
    }

    private void send(io.jarnetes.etcd.storage.mvcc.watch.WatchResponse response) {
        long id = response.watchId();
        if (id == WatchStream.PROGRESS_WATCH_ID && response.isProgress()) {
            call.onNext(messages.progress(id, response.revision()));
            return;
        }
        Watched watch = watched.get(id);
        if (watch == null) {
            return;
        }
        if (response.compactRevision() != 0) {
            // Like in upstream, the id stays in use until the client cancels it.
            call.onNext(messages.compacted(id, response.revision(), response.compactRevision()));
        } else if (response.events().isEmpty()) {
            call.onNext(messages.progress(id, response.revision()));
        } else {
            watch.quiet = false;
            MemberProbe probe = member.runtime().probe();
            if (probe.isObserved()) {
                response.events().stream()
                        .mapToLong(event -> event.kv().modRevision())
                        .filter(revision -> revision > watch.since)
                        .distinct()
                        .forEach(probe::delivered);
            }
            sendNext(new EventMessages(member, response, watch.prevKv, watch.fragment));
        }
    }

    @Override
    public void onNext(WatchRequest request) {
        if (over) {
            return;
        }
        if (sending != null) {
            deferred = request;
            return;
        }
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> stream.requestProgressAll();
            case REQUESTUNION_NOT_SET ->
                    member.log().info("invalid watch request received in gRPC stream");
        }
        call.request(1);
    }

    private void create(WatchCreateRequest asked) {
        WatchCreateRequest request =
                asked.getKey().isEmpty() ? asked.toBuilder().setKey(ZERO_KEY).build() : asked;
        String refusal = WatchRequests.refusal(rpc, caller, request);
        if (refusal == null) {
            watch(request);
        } else {
            control(messages.refused(refusal));
        }
    }

    private void watch(WatchCreateRequest request) {
        Watched watch = new Watched(request);
        try {
            share.reserve(watch.bytes);
            long start = request.getStartRevision();
            long id =
                    stream.watch(
                            request.getWatchId(),
                            Messages.range(request.getKey(), request.getRangeEnd()),
                            start,
                            WatchRequests.filters(request));
            watched.put(id, watch);
            // Read the revision only after the watcher exists, so that it will see every later
            // change.
            long revision = stream.revision();
            watch.since = revision;
            control(messages.created(id, revision));
            reportProgress(request);
            if (start != 0 && start <= revision) {
                member.syncWatchersNow();
            }
        } catch (Refusal e) {
            control(messages.refused(e.description()));
        } catch (MvccException e) {
            share.add(-watch.bytes);
            control(messages.refused(e.code().text()));
        }
    }

    /** Like upstream, doesn't answer if the watcher is unknown. */
    private void cancel(long id) {
        if (remove(id)) {
            control(messages.canceled(id, stream.revision()));
        }
    }

    private boolean remove(long id) {
        Watched watch = watched.remove(id);
        if (watch != null) {
            stream.cancel(id);
            share.add(-watch.bytes);
        }
        return watch != null;
    }

    /** Starts the progress timer when the first watcher asks for progress reports. */
    private void reportProgress(WatchCreateRequest request) {
        if (request.getProgressNotify() && nextReport == null) {
            scheduleReport();
        }
    }

    private void scheduleReport() {
        nextReport =
                member.runtime()
                        .loops()
                        .schedule(
                                () -> loop.execute(guarded(this::report)),
                                member.config().timing().watchProgressNotify().toNanos(),
                                TimeUnit.NANOSECONDS);
    }

    private void report() {
        if (over) {
            return;
        }
        watched.forEach((id, watch) -> {
            if (watch.progress) {
                if (watch.quiet) {
                    stream.requestProgress(id);
                }
                watch.quiet = true;
            }
        });
        scheduleReport();
    }

    @Override
    public void leaderLost() {
        loop.execute(() -> {
            if (!over) {
                end();
                call.onError(rpc.statuses().status(ServerError.NO_LEADER));
            }
        });
    }

    @Override
    public boolean isOver() {
        return over;
    }

    private void end() {
        over = true;
        stream.close();
        queue.clear();
        // The loops may outlive the member, which this timer would keep in memory for minutes.
        Future<?> report = nextReport;
        if (report != null) {
            report.cancel(false);
        }
    }

    @Override
    public void onError(Throwable failure) {
        end();
    }

    /** A client that has finished sending still gets events, until it cancels or disconnects. */
    @Override
    public void onCompleted() {}
}

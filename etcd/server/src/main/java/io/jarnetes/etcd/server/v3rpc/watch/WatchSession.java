package io.jarnetes.etcd.server.v3rpc.watch;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.server.apply.Messages;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.member.Caller;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.metrics.LatencyMetrics;
import io.jarnetes.etcd.server.v3rpc.call.Rpc;
import io.jarnetes.etcd.storage.auth.AuthException;
import io.jarnetes.etcd.storage.auth.AuthInfo;
import io.jarnetes.etcd.storage.mvcc.kv.MvccException;
import io.jarnetes.etcd.storage.mvcc.watch.WatchFilter;
import io.jarnetes.etcd.storage.mvcc.watch.WatchStream;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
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
final class WatchSession implements StreamObserver<WatchRequest>, LeaderLosses.Stream {
    private static final ByteString ZERO_KEY = ByteString.copyFrom(new byte[1]);

    private final Rpc rpc;
    private final EtcdMember member;
    private final ServerCallStreamObserver<WatchResponse> call;
    private final Executor loop;
    private final Caller caller;
    private final WatchStream stream;
    private final Map<Long, Watched> watched = new HashMap<>();
    private final WatchQueue queue = new WatchQueue();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final WatchMessages messages;
    private volatile boolean over;
    private volatile @Nullable Future<?> nextReport;

    /** The options of one watcher. */
    private static final class Watched {
        final boolean prevKv;
        final boolean fragment;
        final boolean progress;

        /** Whether nothing was sent since progress was last due. */
        boolean quiet = true;

        Watched(WatchCreateRequest request) {
            prevKv = request.getPrevKv();
            fragment = request.getFragment();
            progress = request.getProgressNotify();
        }
    }

    WatchSession(
            Rpc rpc, ServerCallStreamObserver<WatchResponse> call, Executor loop, Caller caller) {
        this.rpc = rpc;
        this.member = rpc.member();
        this.call = call;
        this.loop = loop;
        this.caller = caller;
        this.stream = member.stores().mvcc().newWatchStream(this::offer);
        this.messages = new WatchMessages(member);
    }

    void open() {
        call.setOnReadyHandler(guarded(this::drain));
        call.setOnCancelHandler(this::end);
    }

    // Called by the store, on any thread

    private boolean offer(io.jarnetes.etcd.storage.mvcc.watch.WatchResponse response) {
        if (over) {
            return true;
        }
        if (!queue.offer(response)) {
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
            var response = queue.poll();
            if (response == null) {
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
            watched.remove(id);
            call.onNext(messages.compacted(id, response.revision(), response.compactRevision()));
        } else if (response.events().isEmpty()) {
            call.onNext(messages.progress(id, response.revision()));
        } else {
            watch.quiet = false;
            messages.events(response, watch.prevKv, watch.fragment, call::onNext);
        }
    }

    @Override
    public void onNext(WatchRequest request) {
        if (over) {
            return;
        }
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> stream.requestProgressAll();
            case REQUESTUNION_NOT_SET ->
                    member.log().info("invalid watch request received in gRPC stream");
        }
    }

    private void create(WatchCreateRequest asked) {
        WatchCreateRequest request =
                asked.getKey().isEmpty() ? asked.toBuilder().setKey(ZERO_KEY).build() : asked;
        if (request.getStartRevision() < 0) {
            control(messages.refused("etcdserver: mvcc: required revision has been compacted"));
            return;
        }
        try {
            permit(request);
        } catch (RuntimeException e) {
            control(messages.refused(WatchMessages.goError(reason(e))));
            return;
        }
        try {
            long start = request.getStartRevision();
            long id =
                    stream.watch(
                            request.getWatchId(),
                            Messages.range(request.getKey(), request.getRangeEnd()),
                            start,
                            filters(request));
            watched.put(id, new Watched(request));
            // Read the revision only after the watcher exists, so that it will see every later
            // change.
            long revision = stream.revision();
            control(messages.created(id, revision));
            reportProgress(request);
            if (start != 0 && start <= revision) {
                member.syncWatchersNow();
            }
        } catch (MvccException e) {
            control(messages.refused(e.code().text()));
        }
    }

    private void permit(WatchCreateRequest request) {
        AuthInfo who = member.authInfo(caller);
        member.stores()
                .auth()
                .checkRange(
                        who == null ? AuthInfo.NONE : who,
                        request.getKey().toByteArray(),
                        request.getRangeEnd().toByteArray());
    }

    /**
     * The status of a refusal. Upstream reports only a few reasons, and says "permission denied"
     * for all others.
     */
    private Status reason(RuntimeException failure) {
        boolean told =
                failure instanceof AuthException e
                        && switch (e.code()) {
                            case INVALID_AUTH_TOKEN, AUTH_OLD_REVISION, USER_EMPTY -> true;
                            default -> false;
                        };
        return told
                ? rpc.statuses().of(failure).getStatus()
                : Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied");
    }

    private static Set<WatchFilter> filters(WatchCreateRequest request) {
        Set<WatchFilter> filters = EnumSet.noneOf(WatchFilter.class);
        for (WatchCreateRequest.FilterType type : request.getFiltersList()) {
            switch (type) {
                case NOPUT -> filters.add(WatchFilter.NOPUT);
                case NODELETE -> filters.add(WatchFilter.NODELETE);
                case UNRECOGNIZED -> {}
            }
        }
        return filters;
    }

    private void cancel(long id) {
        try {
            stream.cancel(id);
            watched.remove(id);
            control(messages.canceled(id, stream.revision()));
        } catch (MvccException e) {
            // The watcher is unknown. Like upstream, don't answer.
        }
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

package io.jarnetes.etcd.client;

import io.grpc.Status;
import io.jarnetes.etcd.client.WatchListener.Event;
import io.jarnetes.etcd.client.grpc.MemberCall;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchProgressRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Retries;
import io.jarnetes.etcd.rpc.wire.WatchPosition;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One watch, which may need several streams one after the other.
 *
 * <p>Invariant: {@code position} is one more than the last completely delivered revision; a new
 * stream starts there. All state belongs to {@code loop}, and calls from other threads are passed
 * on to it.
 */
final class ResumingWatch implements WatchClient.Watch {
    private final Calls calls;
    private final WatchOptions options;
    private final WatchListener listener;
    private final EventLoop loop;
    private final List<Event> fragments = new ArrayList<>();
    private final WatchPosition position;
    private int failures;
    private boolean closed;
    private boolean progressWanted;
    private @Nullable Stream stream;

    ResumingWatch(Calls calls, WatchOptions options, WatchListener listener) {
        this.calls = calls;
        this.options = options;
        this.listener = listener;
        this.loop = calls.endpoints().loop();
        this.position = new WatchPosition(options.startRevision());
    }

    void start() {
        loop.execute(() -> run(this::open));
    }

    private void open() {
        if (!closed) {
            fragments.clear();
            stream = new Stream();
        }
    }

    @Override
    public void requestProgress() {
        loop.execute(() -> {
            if (stream != null && stream.created) {
                stream.sendProgressRequest();
            } else {
                progressWanted = true;
            }
        });
    }

    @Override
    public void close() {
        loop.execute(() -> end(0, null));
    }

    /**
     * Closes the watch if the listener fails, and tells the listener. The event loop would only log
     * the failure, and the listener's owner would wait for events that never come.
     */
    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            end(0, EtcdException.of(e));
        }
    }

    private void end(long compactRevision, @Nullable EtcdException reason) {
        if (closed) {
            return;
        }
        closed = true;
        if (stream != null) {
            stream.call.cancel("the watch was closed");
        }
        listener.onClosed(compactRevision, reason);
    }

    private void received(WatchResponse response) {
        failures = 0;
        if (response.getCreated() && !response.getCanceled()) {
            created(response);
        } else if (response.getCanceled()) {
            canceled(response);
        } else if (response.getEventsCount() > 0) {
            events(response);
        } else if (!response.getFragment()) {
            progress(response.getHeader().getRevision());
        }
    }

    private void created(WatchResponse response) {
        long revision = response.getHeader().getRevision();
        position.created(revision);
        listener.onCreated(revision);
        Stream current = stream;
        if (current != null) {
            current.created = true;
            if (progressWanted) {
                progressWanted = false;
                current.sendProgressRequest();
            }
        }
    }

    private void canceled(WatchResponse response) {
        if (response.getCompactRevision() > 0) {
            end(
                    response.getCompactRevision(),
                    new EtcdException(
                            Code.OUT_OF_RANGE,
                            "etcdserver: mvcc: required revision has been compacted"));
        } else {
            end(
                    0,
                    new EtcdException(
                            Code.UNKNOWN,
                            "the member canceled the watch: " + response.getCancelReason()));
        }
    }

    private void events(WatchResponse response) {
        for (var event : response.getEventsList()) {
            fragments.add(
                    new Event(
                            event.getType() == io.jarnetes.etcd.proto.mvccpb.Event.EventType.DELETE,
                            Wire.keyValue(event.getKv()),
                            event.hasPrevKv() ? Wire.keyValue(event.getPrevKv()) : null));
        }
        if (response.getFragment()) {
            return;
        }
        List<Event> whole = List.copyOf(fragments);
        fragments.clear();
        position.delivered(whole.getLast().kv().modRevision());
        listener.onEvents(response.getHeader().getRevision(), whole);
    }

    private void progress(long revision) {
        position.delivered(revision);
        listener.onProgress(revision);
    }

    private void broken(Status status) {
        if (closed) {
            return;
        }
        stream = null;
        if (!calls.mayReopen(status)) {
            end(0, new EtcdException(status));
            return;
        }
        loop.schedule(
                () -> run(this::open), Retries.pauseMillis(failures++), TimeUnit.MILLISECONDS);
    }

    private WatchCreateRequest createRequest() {
        return WatchCreateRequest.newBuilder()
                .setKey(Wire.bytes(options.key()))
                .setRangeEnd(Wire.bytes(options.end()))
                .setStartRevision(position.next())
                .setProgressNotify(options.progressNotify())
                .setPrevKv(options.previous())
                .setFragment(true)
                .build();
    }

    /** One stream; passes everything it receives to the session. */
    private final class Stream implements MemberCall.Listener<WatchResponse> {
        private final MemberCall<WatchRequest, WatchResponse> call =
                calls.endpoints()
                        .start(
                                WatchGrpc.getWatchMethod(),
                                WatchRequest.newBuilder().setCreateRequest(createRequest()).build(),
                                // A member that loses its leader ends the stream.
                                MemberCall.Options.WITH_LEADER,
                                this);
        private boolean created;

        void sendProgressRequest() {
            call.send(
                    WatchRequest.newBuilder()
                            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                            .build());
        }

        @Override
        public boolean isRepeatable() {
            return true;
        }

        @Override
        public void onMessage(WatchResponse response) {
            if (!closed) {
                run(() -> received(response));
            }
        }

        @Override
        public void onClose(Status status, boolean sent) {
            run(() -> broken(status));
        }
    }
}

package io.jarnetes.etcd.access.client;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.etcd.access.rpc.BlockingCall;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.proto.ErrorTexts;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchProgressRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Retries;
import io.jarnetes.etcd.rpc.wire.WatchPosition;
import org.jspecify.annotations.Nullable;

/**
 * One watch, which continues on a new stream if its member or its token is lost. One thread
 * receives its events; others may request progress and close it.
 */
public final class Watch implements AutoCloseable {
    private static final String NAME = "Watch/Watch";

    /**
     * A new token may be outdated at once by a change of the permissions, but not again and again.
     */
    private static final int MAX_LOGINS = 10;

    private final Client client;
    private final WatchCreateRequest request;
    private final WatchPosition position;
    private volatile @Nullable BlockingCall call;
    private volatile boolean closed;
    private boolean endsWithoutLeader;
    private int pauses;
    private int logins;

    /** The watch is opened by the first call of {@link #next}. */
    public Watch(Client client, WatchCreateRequest request) {
        this.client = client;
        this.request = request;
        this.position = new WatchPosition(request.getStartRevision());
    }

    /** Makes the watch fail if its member has no leader, instead of trying until one has. */
    public Watch endingWithoutLeader() {
        endsWithoutLeader = true;
        return this;
    }

    /**
     * Waits for events, a progress report or a compaction, which ends the watch.
     *
     * @throws ClientException if the member refuses or cancels it, or the watch was closed
     */
    public WatchResponse next() {
        while (true) {
            try {
                WatchResponse response = receive();
                int events = response.getEventsCount();
                if (response.getCanceled()) {
                    if (response.getCompactRevision() > 0 || response.getCancelReason().isEmpty()) {
                        return response;
                    }
                    refused(response.getCancelReason());
                } else if (response.getCreated()) {
                    position.created(response.getHeader().getRevision());
                    pauses = 0;
                    logins = 0;
                } else {
                    position.delivered(
                            events > 0
                                    ? response.getEvents(events - 1).getKv().getModRevision()
                                    : response.getHeader().getRevision());
                    return response;
                }
            } catch (RpcException e) {
                broken(e);
            }
        }
    }

    private void broken(RpcException failure) {
        boolean leaderless =
                endsWithoutLeader && failure.description().equals(ErrorTexts.NO_LEADER);
        if (closed || leaderless || !client.mayReopen(failure)) {
            throw ClientException.of(failure);
        }
        drop();
    }

    /**
     * Members before 3.5 say "permission denied" about an ended token, so any reason gets one try.
     */
    private void refused(String reason) {
        if (!mayLogIn(Retries.needsLogin(reason) ? MAX_LOGINS : 1)) {
            throw new ClientException(reason, false);
        }
        drop();
    }

    private boolean mayLogIn(int most) {
        while (logins < most && !closed) {
            try {
                logins++;
                return client.login(true, Deadline.NEVER);
            } catch (ClientException e) {
                if (!e.isUnavailable()) {
                    throw e;
                }
                logins--;
            }
        }
        return false;
    }

    /** Gives up the stream, and pauses before the next one. */
    private void drop() {
        cancel();
        call = null;
        Client.rest(pauses++, Deadline.NEVER);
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
            if (closed) {
                cancel();
            }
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
        cancel();
    }

    private void cancel() {
        BlockingCall current = call;
        if (current != null) {
            current.close();
        }
    }
}

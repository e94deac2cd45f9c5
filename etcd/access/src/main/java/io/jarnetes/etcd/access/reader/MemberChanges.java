package io.jarnetes.etcd.access.reader;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.rpc.BlockingCall;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.proto.mvccpb.Event;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.storage.mvcc.kv.MvccException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch of all keys at one member. Unlike etcdctl's, it needs no leader, and it doesn't resume by
 * itself: after a break the store may be another one, restored from a snapshot.
 */
final class MemberChanges implements StoreReader.Changes {
    private final Consumer<ReadException> onBreak;
    private final BooleanSupplier stillBest;
    private final BlockingCall call;
    private final WholeRevisions revisions = new WholeRevisions();

    /**
     * @param call a new stream of Watch
     */
    MemberChanges(
            BlockingCall call,
            long from,
            BooleanSupplier stillBest,
            Consumer<ReadException> onBreak) {
        this.call = call;
        this.onBreak = onBreak;
        this.stillBest = stillBest;
        KeyRange all = KeyRange.prefix("");
        WatchCreateRequest.Builder create =
                WatchCreateRequest.newBuilder()
                        .setKey(all.keyBytes())
                        .setRangeEnd(all.endBytes())
                        .setStartRevision(from)
                        .setPrevKv(true)
                        .setFragment(true);
        try {
            call.send(
                    WatchRequest.newBuilder().setCreateRequest(create).build().toByteArray(),
                    false);
        } catch (RpcException e) {
            call.close();
            throw new ReadException(e.text());
        }
    }

    @Override
    public List<KeyChange> next(Duration wait) {
        WatchResponse response = receive(wait);
        if (response == null) {
            // A member that still sends is kept: a garbage collection can change which one looks
            // best.
            if (!stillBest.getAsBoolean()) {
                throw new ReadException("the member has fallen behind the others");
            }
            return List.of();
        }
        if (response.getCompactRevision() > 0) {
            throw new ReadException(MvccException.Code.COMPACTED.text());
        }
        if (response.getCanceled()) {
            throw new ReadException("the watch was refused: " + response.getCancelReason());
        }
        for (Event event : response.getEventsList()) {
            revisions.add(
                    new KeyChange(
                            event.hasPrevKv() ? PolledMember.pair(event.getPrevKv(), true) : null,
                            PolledMember.pair(event.getKv(), true)));
        }
        return revisions.take(!response.getFragment());
    }

    private @Nullable WatchResponse receive(Duration wait) {
        try {
            byte[] message = call.receive(Deadline.in(wait));
            if (message == null) {
                throw new RpcException(Code.UNAVAILABLE, "the member ended the watch");
            }
            return WatchResponse.parseFrom(message);
        } catch (RpcException e) {
            if (e.code() == Code.DEADLINE_EXCEEDED) {
                return null;
            }
            ReadException failure = new ReadException(e.text());
            onBreak.accept(failure);
            throw failure;
        } catch (InvalidProtocolBufferException e) {
            throw new ReadException("a member's event can't be decoded");
        }
    }

    @Override
    public void close() {
        call.close();
    }
}

package io.jarnetes.etcd.server.v3rpc;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.jarnetes.base.log.Failures;
import io.jarnetes.etcd.proto.etcdserverpb.SnapshotResponse;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.text.Digests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * Streams the database in pieces of 32 KiB, as fast as the client receives them, followed by the
 * SHA-256 of all pieces. Reads on the background pool.
 */
final class SnapshotStreamer {
    private static final int PIECE_BYTES = 32 * 1024;

    private final EtcdMember member;
    private final ServerCallStreamObserver<SnapshotResponse> call;
    private final MessageDigest digest = Digests.sha256();
    private final String version;
    private final Turns turns;
    private volatile Backend.@Nullable Snapshot snapshot;
    private volatile boolean cancelled;
    private long sent;
    private boolean done;

    SnapshotStreamer(EtcdMember member, ServerCallStreamObserver<SnapshotResponse> call) {
        this.member = member;
        this.call = call;
        String stored = member.stores().storageVersion();
        this.version = stored.equals(Stores.UNNAMED_VERSION) ? "" : stored;
        this.turns = new Turns(member, this::send, this::failed);
    }

    void start(Backend.Snapshot database) {
        snapshot = database;
        member.log()
                .info(
                        "sending database snapshot to client",
                        "total-bytes",
                        database.size(),
                        "storage-version",
                        version);
        ready();
    }

    /** The client can receive more pieces. */
    void ready() {
        turns.ask();
    }

    void cancelled() {
        cancelled = true;
        ready();
    }

    /**
     * Ends the call and closes the snapshot after a failure. Otherwise the client would wait for
     * ever, and the database would keep the snapshot's pages.
     */
    private void failed(Throwable failure) {
        done = true;
        Backend.Snapshot database = snapshot;
        if (database != null) {
            database.close();
        }
        member.log().warn("failed to send database snapshot to client", "error", failure);
        call.onError(Status.INTERNAL.withDescription(Failures.text(failure)).asRuntimeException());
        member.supervisor().check(failure);
    }

    private void send() {
        Backend.Snapshot database = snapshot;
        if (database == null || done) {
            return;
        }
        while (!cancelled && !done && call.isReady()) {
            if (sent < database.size()) {
                sendPiece(database);
            } else {
                done = true;
                call.onNext(piece(digest.digest(), 0));
                call.onCompleted();
                member.log()
                        .info("successfully sent database snapshot to client", "total-bytes", sent);
            }
        }
        if (cancelled || done) {
            done = true;
            database.close();
        }
    }

    private void sendPiece(Backend.Snapshot database) {
        byte[] bytes = new byte[(int) Math.min(PIECE_BYTES, database.size() - sent)];
        database.read(sent, ByteBuffer.wrap(bytes));
        sent += bytes.length;
        digest.update(bytes);
        call.onNext(piece(bytes, database.size() - sent));
    }

    private SnapshotResponse piece(byte[] bytes, long remaining) {
        return SnapshotResponse.newBuilder()
                .setRemainingBytes(remaining)
                .setBlob(UnsafeByteOperations.unsafeWrap(bytes))
                .setVersion(version)
                .build();
    }
}

package io.jarnetes.etcd.server.v3rpc.watch;

import io.grpc.Status;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.GrpcStatus;
import io.jarnetes.etcd.server.member.EtcdMember;

/** Builds the responses of a watch stream. */
final class WatchMessages {
    /** The id in a response for a watcher that was never created. */
    private static final long INVALID_WATCH_ID = -1;

    private final EtcdMember member;

    WatchMessages(EtcdMember member) {
        this.member = member;
    }

    private WatchResponse.Builder response(long id, long revision) {
        return WatchResponse.newBuilder().setHeader(member.header(revision)).setWatchId(id);
    }

    WatchResponse created(long id, long revision) {
        return response(id, revision).setCreated(true).build();
    }

    WatchResponse refused(String reason) {
        return response(INVALID_WATCH_ID, member.stores().mvcc().revision())
                .setCreated(true)
                .setCanceled(true)
                .setCancelReason(reason)
                .build();
    }

    WatchResponse canceled(long id, long revision) {
        return response(id, revision).setCanceled(true).build();
    }

    WatchResponse compacted(long id, long revision, long compactRevision) {
        return response(id, revision).setCanceled(true).setCompactRevision(compactRevision).build();
    }

    WatchResponse progress(long id, long revision) {
        return response(id, revision).build();
    }

    WatchResponse failed(long id, long revision, String reason) {
        return response(id, revision).setCanceled(true).setCancelReason(reason).build();
    }

    /** A status as Go prints it, for the reason of a cancellation. */
    static String goError(Status status) {
        return "rpc error: code = "
                + GrpcStatus.goName(status.getCode())
                + " desc = "
                + status.getDescription();
    }
}

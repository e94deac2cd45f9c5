package io.jarnetes.etcd.client;

import io.grpc.Status;
import io.jarnetes.etcd.client.grpc.MemberCall;
import io.jarnetes.etcd.client.kv.Header;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmMember;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest.AlarmAction;
import io.jarnetes.etcd.proto.etcdserverpb.DefragmentRequest;
import io.jarnetes.etcd.proto.etcdserverpb.HashKVRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.MoveLeaderRequest;
import io.jarnetes.etcd.proto.etcdserverpb.SnapshotRequest;
import io.jarnetes.etcd.proto.etcdserverpb.SnapshotResponse;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The service Maintenance. */
public final class MaintenanceClient {
    private final Calls calls;

    MaintenanceClient(Calls calls) {
        this.calls = calls;
    }

    /**
     * The status that a member reports; ids are unsigned, sizes in bytes.
     *
     * @param storageVersion empty before 3.6
     */
    public record MemberStatus(
            Header header,
            String version,
            long dbSize,
            long dbSizeInUse,
            long leader,
            long raftIndex,
            long raftTerm,
            long raftAppliedIndex,
            boolean isLearner,
            List<String> errors,
            String storageVersion,
            long dbSizeQuota) {}

    /**
     * @param hash the unsigned hash of all keys up to the revision
     * @param hashRevision 0 before 3.6
     */
    public record HashKv(Header header, int hash, long compactRevision, long hashRevision) {}

    /**
     * @param type NOSPACE or CORRUPT
     */
    public record Alarm(long memberId, String type) {}

    public CompletableFuture<MemberStatus> status() {
        return calls.read(
                MaintenanceGrpc.getStatusMethod(),
                StatusRequest.getDefaultInstance(),
                MaintenanceClient::memberStatus);
    }

    /**
     * @param revision 0 for the current one
     */
    public CompletableFuture<HashKv> hashKv(long revision) {
        return calls.read(
                MaintenanceGrpc.getHashKVMethod(),
                HashKVRequest.newBuilder().setRevision(revision).build(),
                r ->
                        new HashKv(
                                Wire.header(r.getHeader()),
                                r.getHash(),
                                r.getCompactRevision(),
                                r.getHashRevision()));
    }

    public CompletableFuture<List<Alarm>> alarms() {
        return calls.read(
                MaintenanceGrpc.getAlarmMethod(),
                AlarmRequest.newBuilder().setAction(AlarmAction.GET).build(),
                r -> alarms(r.getAlarmsList()));
    }

    /** Clears the alarm and returns the alarms that were cleared. */
    public CompletableFuture<List<Alarm>> disarm(Alarm alarm) {
        AlarmRequest request =
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.memberId())
                        .setAlarm(
                                io.jarnetes.etcd.proto.etcdserverpb.AlarmType.valueOf(alarm.type()))
                        .build();
        return calls.write(
                MaintenanceGrpc.getAlarmMethod(), request, r -> alarms(r.getAlarmsList()));
    }

    public CompletableFuture<Header> defragment() {
        return calls.write(
                MaintenanceGrpc.getDefragmentMethod(),
                DefragmentRequest.getDefaultInstance(),
                r -> Wire.header(r.getHeader()));
    }

    public CompletableFuture<Header> moveLeader(long targetId) {
        return calls.write(
                MaintenanceGrpc.getMoveLeaderMethod(),
                MoveLeaderRequest.newBuilder().setTargetID(targetId).build(),
                r -> Wire.header(r.getHeader()));
    }

    /**
     * Streams the member's database: blobs in order, the last one is the SHA-256 of all the others.
     *
     * @param sink called on an event loop for each blob; the next one is read when it returns
     * @return the member's storage version (empty before 3.6), once the whole database has arrived
     */
    public CompletableFuture<String> snapshot(Consumer<byte[]> sink) {
        CompletableFuture<String> done = new CompletableFuture<>();
        calls.endpoints()
                .start(
                        MaintenanceGrpc.getSnapshotMethod(),
                        SnapshotRequest.getDefaultInstance(),
                        MemberCall.Options.DEFAULT,
                        new SnapshotListener(sink, done));
        return done;
    }

    private static final class SnapshotListener implements MemberCall.Listener<SnapshotResponse> {
        private final Consumer<byte[]> sink;
        private final CompletableFuture<String> done;
        private String version = "";

        SnapshotListener(Consumer<byte[]> sink, CompletableFuture<String> done) {
            this.sink = sink;
            this.done = done;
        }

        @Override
        public void onMessage(SnapshotResponse response) {
            try {
                version = response.getVersion();
                sink.accept(response.getBlob().toByteArray());
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
                throw e;
            }
        }

        @Override
        public void onClose(Status status, boolean sent) {
            if (status.isOk()) {
                done.complete(version);
            } else {
                done.completeExceptionally(new EtcdException(status));
            }
        }
    }

    private static List<Alarm> alarms(List<AlarmMember> list) {
        return list.stream().map(a -> new Alarm(a.getMemberID(), a.getAlarm().name())).toList();
    }

    private static MemberStatus memberStatus(StatusResponse r) {
        return new MemberStatus(
                Wire.header(r.getHeader()),
                r.getVersion(),
                r.getDbSize(),
                r.getDbSizeInUse(),
                r.getLeader(),
                r.getRaftIndex(),
                r.getRaftTerm(),
                r.getRaftAppliedIndex(),
                r.getIsLearner(),
                r.getErrorsList(),
                r.getStorageVersion(),
                r.getDbSizeQuota());
    }
}

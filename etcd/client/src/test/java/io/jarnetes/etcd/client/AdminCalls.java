package io.jarnetes.etcd.client;

import io.jarnetes.etcd.proto.etcdserverpb.AlarmMember;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest;
import io.jarnetes.etcd.proto.etcdserverpb.ClusterGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.DefragmentRequest;
import io.jarnetes.etcd.proto.etcdserverpb.HashKVRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.Member;
import io.jarnetes.etcd.proto.etcdserverpb.MemberAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberPromoteRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberRemoveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberUpdateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MoveLeaderRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Calls that only tests need, with the connections and retries of an {@link EtcdClient}. */
public final class AdminCalls {
    private final Calls calls;

    private AdminCalls(Calls calls) {
        this.calls = calls;
    }

    public static AdminCalls admin(EtcdClient client) {
        return new AdminCalls(client.calls());
    }

    public CompletableFuture<StatusResponse> status() {
        var request = StatusRequest.getDefaultInstance();
        return calls.read(MaintenanceGrpc.getStatusMethod(), request, r -> r);
    }

    public CompletableFuture<Integer> hashKv(long revision) {
        var request = HashKVRequest.newBuilder().setRevision(revision).build();
        return calls.read(MaintenanceGrpc.getHashKVMethod(), request, r -> r.getHash());
    }

    public CompletableFuture<List<AlarmMember>> alarms() {
        var request = AlarmRequest.getDefaultInstance();
        return calls.read(MaintenanceGrpc.getAlarmMethod(), request, r -> r.getAlarmsList());
    }

    public CompletableFuture<?> disarm(AlarmMember alarm) {
        var request =
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.getMemberID())
                        .setAlarm(alarm.getAlarm())
                        .build();
        return calls.write(MaintenanceGrpc.getAlarmMethod(), request, r -> r);
    }

    public CompletableFuture<?> defragment() {
        var request = DefragmentRequest.getDefaultInstance();
        return calls.write(MaintenanceGrpc.getDefragmentMethod(), request, r -> r);
    }

    public CompletableFuture<?> moveLeader(long id) {
        var request = MoveLeaderRequest.newBuilder().setTargetID(id).build();
        return calls.write(MaintenanceGrpc.getMoveLeaderMethod(), request, r -> r);
    }

    public CompletableFuture<List<Member>> members() {
        var request = MemberListRequest.newBuilder().setLinearizable(true).build();
        return calls.read(ClusterGrpc.getMemberListMethod(), request, r -> r.getMembersList());
    }

    public CompletableFuture<Member> add(List<String> urls, boolean learner) {
        var request =
                MemberAddRequest.newBuilder().addAllPeerURLs(urls).setIsLearner(learner).build();
        return calls.write(ClusterGrpc.getMemberAddMethod(), request, r -> r.getMember());
    }

    public CompletableFuture<List<Member>> remove(long id) {
        var request = MemberRemoveRequest.newBuilder().setID(id).build();
        return calls.write(ClusterGrpc.getMemberRemoveMethod(), request, r -> r.getMembersList());
    }

    public CompletableFuture<?> update(long id, List<String> urls) {
        var request = MemberUpdateRequest.newBuilder().setID(id).addAllPeerURLs(urls).build();
        return calls.write(ClusterGrpc.getMemberUpdateMethod(), request, r -> r);
    }

    public CompletableFuture<?> promote(long id) {
        var request = MemberPromoteRequest.newBuilder().setID(id).build();
        return calls.write(ClusterGrpc.getMemberPromoteMethod(), request, r -> r);
    }

    public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(long id, boolean keys) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(keys).build();
        return calls.read(LeaseGrpc.getLeaseTimeToLiveMethod(), request, r -> r);
    }
}

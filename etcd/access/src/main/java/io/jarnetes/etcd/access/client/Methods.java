package io.jarnetes.etcd.access.client;

import io.jarnetes.etcd.proto.etcdserverpb.AlarmResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthStatusResponse;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionResponse;
import io.jarnetes.etcd.proto.etcdserverpb.DefragmentResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListResponse;
import io.jarnetes.etcd.proto.etcdserverpb.MoveLeaderResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;

/**
 * The gRPC methods that several commands use. These are Java methods instead of constants, so that
 * a start only loads the message classes of the called command.
 */
public final class Methods {
    private Methods() {}

    public static Method<RangeResponse> range() {
        return Method.read("KV/Range", RangeResponse.parser());
    }

    public static Method<CompactionResponse> compact() {
        return Method.write("KV/Compact", CompactionResponse.parser());
    }

    public static Method<LeaseGrantResponse> grant() {
        return Method.read("Lease/LeaseGrant", LeaseGrantResponse.parser());
    }

    public static Method<MemberListResponse> memberList() {
        return Method.read("Cluster/MemberList", MemberListResponse.parser());
    }

    public static Method<AlarmResponse> alarm() {
        return Method.read("Maintenance/Alarm", AlarmResponse.parser());
    }

    public static Method<StatusResponse> status() {
        return Method.read("Maintenance/Status", StatusResponse.parser());
    }

    public static Method<DefragmentResponse> defragment() {
        return Method.write("Maintenance/Defragment", DefragmentResponse.parser());
    }

    public static Method<AuthStatusResponse> authStatus() {
        return Method.read("Auth/AuthStatus", AuthStatusResponse.parser());
    }

    public static Method<MoveLeaderResponse> moveLeader() {
        return Method.read("Maintenance/MoveLeader", MoveLeaderResponse.parser());
    }

    public static Method<LeaseTimeToLiveResponse> timeToLive() {
        return Method.read("Lease/LeaseTimeToLive", LeaseTimeToLiveResponse.parser());
    }
}

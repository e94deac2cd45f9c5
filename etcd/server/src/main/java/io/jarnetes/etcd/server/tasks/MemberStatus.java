package io.jarnetes.etcd.server.tasks;

import io.jarnetes.etcd.proto.etcdserverpb.DowngradeInfo;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import io.jarnetes.etcd.server.apply.Quota;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.member.RaftStatus;
import io.jarnetes.etcd.storage.alarm.AlarmStore.Alarm;
import io.jarnetes.etcd.storage.alarm.AlarmStore.AlarmType;

/** Builds the response of Maintenance.Status. */
public final class MemberStatus {
    private MemberStatus() {}

    public static StatusResponse of(EtcdMember member) {
        RaftStatus raft = member.raft();
        StatusResponse.Builder response =
                StatusResponse.newBuilder()
                        .setHeader(member.header())
                        .setVersion(member.config().compatibility().version())
                        .setDbSize(member.stores().backend().size())
                        .setDbSizeInUse(member.stores().backend().sizeInUse())
                        .setLeader(raft.lead())
                        .setRaftIndex(raft.committed())
                        .setRaftTerm(raft.term())
                        .setRaftAppliedIndex(member.applied())
                        .setIsLearner(member.isLearner());
        if (raft.lead() == 0) {
            response.addErrors(ServerError.NO_LEADER.text());
        }
        member.stores()
                .alarms()
                .get(AlarmType.NONE)
                .forEach(alarm -> response.addErrors(text(alarm)));
        return member.config().compatibility() == Compatibility.V3_5
                ? response.build()
                : since36(member, response);
    }

    /** The text form of an alarm, as gogo/protobuf prints it, without a member id of 0. */
    private static String text(Alarm alarm) {
        String member =
                alarm.memberId() == 0
                        ? ""
                        : "memberID:" + Long.toUnsignedString(alarm.memberId()) + " ";
        return member + "alarm:" + alarm.type() + " ";
    }

    private static StatusResponse since36(EtcdMember member, StatusResponse.Builder response) {
        var downgrade = member.stores().cluster().downgradeInfo();
        long quota = member.config().storage().quotaBytes();
        return response.setStorageVersion(member.stores().storageVersion())
                .setDbSizeQuota(quota == 0 ? Quota.DEFAULT_BYTES : quota)
                .setDowngradeInfo(
                        DowngradeInfo.newBuilder()
                                .setEnabled(downgrade.enabled())
                                .setTargetVersion(downgrade.targetVersion()))
                .build();
    }
}

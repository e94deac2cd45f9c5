package io.jarnetes.tests.etcd.mixed;

import io.jarnetes.etcd.proto.etcdserverpb.AlarmMember;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest.AlarmAction;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmType;
import io.jarnetes.tests.etcd.mixed.cluster.Endpoint;
import java.util.List;
import java.util.Random;

/** Raises alarms in the name of any member, and clears them again. */
final class AlarmTraffic {
    private final Random random;
    private boolean corrupt;

    AlarmTraffic(Random random) {
        this.random = random;
    }

    /**
     * Raises an alarm.
     *
     * @param members the members that may be named in the alarm
     */
    void raise(Endpoint e, List<Long> members) {
        AlarmType type = random.nextInt(3) == 0 ? AlarmType.CORRUPT : AlarmType.NOSPACE;
        corrupt |= type == AlarmType.CORRUPT;
        e.maintenance()
                .alarm(
                        request(
                                AlarmAction.ACTIVATE,
                                type,
                                members.get(random.nextInt(members.size()))));
    }

    /** Clears one of the active alarms. */
    void lowerOne(Endpoint e) {
        List<AlarmMember> standing = standing(e);
        if (!standing.isEmpty()) {
            lower(e, standing.get(random.nextInt(standing.size())));
        }
    }

    /** Clears all alarms; returns whether there were none before. */
    boolean lowerAll(Endpoint e) {
        List<AlarmMember> standing = standing(e);
        standing.forEach(alarm -> lower(e, alarm));
        corrupt = false;
        return standing.isEmpty();
    }

    /** Whether the alarm CORRUPT may be active. */
    boolean corrupt() {
        return corrupt;
    }

    private static List<AlarmMember> standing(Endpoint e) {
        return e.maintenance().alarm(AlarmRequest.getDefaultInstance()).getAlarmsList();
    }

    private static void lower(Endpoint e, AlarmMember alarm) {
        e.maintenance()
                .alarm(request(AlarmAction.DEACTIVATE, alarm.getAlarm(), alarm.getMemberID()));
    }

    private static AlarmRequest request(AlarmAction action, AlarmType type, long member) {
        return AlarmRequest.newBuilder()
                .setAction(action)
                .setAlarm(type)
                .setMemberID(member)
                .build();
    }
}

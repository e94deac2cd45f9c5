package io.jarnetes.tests.simulation.cluster;

import static com.google.protobuf.ByteString.copyFromUtf8;

import io.jarnetes.etcd.proto.etcdserverpb.AlarmMember;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest.AlarmAction;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmType;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.tests.simulation.cluster.checks.Command;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A careless client that manages users, roles, leases and alarms. It picks among a few names
 * without looking at the state, so many of its requests are refused. It waits for no answer,
 * because {@link ApplySide} checks every entry.
 */
final class Administrator {
    private static final int MOST_PAUSE_MILLIS = 800;
    private static final List<String> NAMES = List.of("root", "guest");
    private static final List<String> PATHS = List.of("absent0", "absent1");
    private static final int LEASES = 2;

    private final World world;
    private final RandomGenerator random;
    private final Cluster cluster;
    private int requests;

    Administrator(World world, Cluster cluster) {
        this.world = world;
        this.random = world.random();
        this.cluster = cluster;
    }

    void start() {
        world.timeline().in(Timeline.millis(1 + random.nextInt(MOST_PAUSE_MILLIS)), this::next);
    }

    private void next() {
        boolean calm = world.network().isCalm();
        List<AlarmMember> alarms = world.invariants().model().alarms();
        Member member = cluster.offered(calm);
        if (member != null && !(calm && alarms.isEmpty())) {
            int id = ++requests;
            var request = InternalRaftRequest.newBuilder().setHeader(Command.asRoot(id));
            // Alarms are cleared soon, because they stop the other clients.
            if (!alarms.isEmpty() && (calm || random.nextInt(3) > 0)) {
                AlarmMember alarm = alarms.getFirst();
                alarm(request, AlarmAction.DEACTIVATE, alarm.getMemberID(), alarm.getAlarm());
            } else {
                any(request);
            }
            Command command = new Command.Admin(id, request.build());
            member.with(life -> life.propose(command, _ -> {}));
        }
        start();
    }

    private void any(InternalRaftRequest.Builder request) {
        int kind = random.nextInt(40);
        if (kind < 2) {
            AlarmAction action =
                    random.nextInt(4) > 0 ? AlarmAction.ACTIVATE : AlarmAction.DEACTIVATE;
            AlarmType type = random.nextBoolean() ? AlarmType.NOSPACE : AlarmType.CORRUPT;
            alarm(request, action, 1 + random.nextInt(2), type);
        } else if (kind < 14) {
            lease(request);
        } else {
            if (random.nextInt(4) == 0) {
                // This user may not exist, may lack permission, or may have logged in too long ago.
                request.getHeaderBuilder().setUsername("guest").setAuthRevision(random.nextInt(30));
            }
            auth(request);
        }
    }

    private static void alarm(
            InternalRaftRequest.Builder request, AlarmAction action, long member, AlarmType type) {
        request.getAlarmBuilder().setAction(action).setMemberID(member).setAlarm(type);
    }

    private void lease(InternalRaftRequest.Builder request) {
        long id = 1 + random.nextInt(LEASES);
        long ttl = 1 + random.nextInt(100);
        switch (random.nextInt(9)) {
            case 0, 1 -> request.getLeaseGrantBuilder().setID(id).setTTL(ttl);
            case 2 ->
                    request.getLeaseGrantBuilder()
                            .setID(id)
                            .setTTL(Lessor.MAX_LEASE_TTL_SECONDS + 1);
            case 3, 4 -> request.getLeaseRevokeBuilder().setID(id);
            case 5 ->
                    request.getLeaseCheckpointBuilder()
                            .addCheckpointsBuilder()
                            .setID(id)
                            .setRemainingTTL(ttl);
            default ->
                    request.getPutBuilder()
                            .setKey(copyFromUtf8(oneOf(Command.Admin.LEASED_KEYS)))
                            .setLease(id);
        }
    }

    private void auth(InternalRaftRequest.Builder request) {
        String user = oneOf(NAMES);
        String role = oneOf(NAMES);
        var path = copyFromUtf8(oneOf(PATHS));
        // Like a real member, it proposes the password's hash, in base64.
        String hash = "hash" + (1000 + random.nextInt(9000));
        switch (random.nextInt(21)) {
            case 0, 1, 2 -> request.getAuthUserAddBuilder().setName(user).setHashedPassword(hash);
            case 3 -> request.getAuthUserDeleteBuilder().setName(user);
            case 4 ->
                    request.getAuthUserChangePasswordBuilder()
                            .setName(user)
                            .setHashedPassword(hash);
            case 5, 6, 7, 8 -> request.getAuthUserGrantRoleBuilder().setUser(user).setRole(role);
            case 9 -> request.getAuthUserRevokeRoleBuilder().setName(user).setRole(role);
            case 10, 11 -> request.getAuthRoleAddBuilder().setName(role);
            case 12 -> request.getAuthRoleDeleteBuilder().setRole(role);
            case 13, 14 ->
                    request.getAuthRoleGrantPermissionBuilder()
                            .setName(role)
                            .getPermBuilder()
                            .setPermTypeValue(random.nextInt(3))
                            .setKey(path);
            case 15 -> request.getAuthRoleRevokePermissionBuilder().setRole(role).setKey(path);
            case 16, 17, 18 -> request.getAuthEnableBuilder();
            case 19 -> request.getAuthDisableBuilder();
            // Its verdict shows the user's permissions.
            default -> request.getDeleteRangeBuilder().setKey(path);
        }
    }

    private String oneOf(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }
}

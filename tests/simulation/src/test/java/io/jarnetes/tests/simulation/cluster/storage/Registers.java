package io.jarnetes.tests.simulation.cluster.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.storage.alarm.AlarmStore.AlarmType;
import io.jarnetes.etcd.storage.auth.AuthStore;
import io.jarnetes.etcd.storage.auth.Permission;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.View;
import io.jarnetes.etcd.storage.lease.Lease;
import io.jarnetes.tests.simulation.cluster.checks.Trace;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/** Describes a member's state besides its keys, as it is in memory and in the database. */
public final class Registers {
    private static final List<Bucket> BUCKETS =
            List.of(
                    Bucket.MEMBERS,
                    Bucket.MEMBERS_REMOVED,
                    Bucket.AUTH,
                    Bucket.AUTH_USERS,
                    Bucket.AUTH_ROLES,
                    Bucket.LEASE,
                    Bucket.ALARM);

    private Registers() {}

    public static String describe(Stores stores) {
        StringBuilder text = new StringBuilder();
        text.append(stores.cluster().members()).append(", removed ");
        text.append(new TreeSet<>(stores.cluster().removed()));
        auth(stores.auth(), text);
        for (long id : new TreeSet<>(stores.lessor().leases())) {
            Lease lease = Objects.requireNonNull(stores.lessor().lookup(id));
            text.append("\nlease ").append(id).append(" of ").append(lease.ttlSeconds());
            lease.keys().forEach(key -> text.append(' ').append(new String(key, UTF_8)));
        }
        text.append("\nalarms ").append(stores.alarms().get(AlarmType.NONE));
        try (View view = stores.backend().view()) {
            for (Bucket bucket : BUCKETS) {
                text.append('\n').append(bucket).append(' ').append(hash(view, bucket));
            }
        }
        return text.toString();
    }

    private static void auth(AuthStore auth, StringBuilder text) {
        text.append("\nauth ").append(auth.isAuthEnabled()).append(" at ").append(auth.revision());
        auth.userList().forEach(name -> text.append('\n').append(auth.userGet(name)));
        for (String role : auth.roleList()) {
            text.append("\nrole ").append(role);
            for (Permission permission : auth.roleGet(role)) {
                text.append(' ').append(permission.number());
                text.append(new String(permission.key(), UTF_8));
            }
        }
    }

    private static long hash(View view, Bucket bucket) {
        long[] hash = {0};
        view.scan(
                bucket,
                new byte[0],
                null,
                (key, value) -> {
                    hash[0] += Trace.mix(Arrays.hashCode(key), Arrays.hashCode(value));
                    return true;
                });
        return hash[0];
    }
}

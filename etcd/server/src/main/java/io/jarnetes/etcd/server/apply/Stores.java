package io.jarnetes.etcd.server.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.etcd.storage.alarm.AlarmStore;
import io.jarnetes.etcd.storage.auth.AuthStore;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.Meta;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.v2store.V2Store;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * All stores of one member. Backend and alarms are replaced when a snapshot arrives from the
 * leader.
 */
public final class Stores {
    private static final long RETRY_COMMIT_NANOS = 100_000;

    /** The version of a database that names none: the field came with 3.6. */
    public static final String UNNAMED_VERSION = "3.5.0";

    private final Mvcc mvcc;
    private final Lessor lessor;
    private final AuthStore auth;
    private final RaftCluster cluster;
    private final @Nullable V2Store v2;
    private volatile Backend backend;
    private volatile AlarmStore alarms;

    /**
     * @param v2 the v2 store, which members of 3.5 keep in addition to the database; null from 3.6
     *     on
     */
    public Stores(
            Backend backend,
            Mvcc mvcc,
            Lessor lessor,
            AuthStore auth,
            AlarmStore alarms,
            RaftCluster cluster,
            @Nullable V2Store v2) {
        this.backend = backend;
        this.mvcc = mvcc;
        this.lessor = lessor;
        this.auth = auth;
        this.alarms = alarms;
        this.cluster = cluster;
        this.v2 = v2;
    }

    public Backend backend() {
        return backend;
    }

    public Mvcc mvcc() {
        return mvcc;
    }

    public Lessor lessor() {
        return lessor;
    }

    public AuthStore auth() {
        return auth;
    }

    public AlarmStore alarms() {
        return alarms;
    }

    public RaftCluster cluster() {
        return cluster;
    }

    public @Nullable V2Store v2() {
        return v2;
    }

    /** The version of the database's schema, such as "3.6.0". */
    public String storageVersion() {
        byte[] version = backend.get(Bucket.META, Meta.key(Meta.STORAGE_VERSION));
        return version == null ? UNNAMED_VERSION : new String(version, UTF_8);
    }

    /** Only for the apply thread. */
    public void setStorageVersion(String version) {
        byte[] key = Meta.key(Meta.STORAGE_VERSION);
        if (version.equals(UNNAMED_VERSION)) {
            backend.delete(Bucket.META, key);
        } else {
            backend.put(Bucket.META, key, version.getBytes(UTF_8));
        }
    }

    /** Commits all changes, and waits for that. Only for the apply thread. */
    public void commitAll() {
        while (!backend.commit()) {
            LockSupport.parkNanos(RETRY_COMMIT_NANOS);
        }
    }

    /** The data for {@code .snap} files and for snapshots that are sent to other members. */
    public byte[] snapshotJson() {
        return v2 == null ? cluster.v2SnapshotJson() : v2.save();
    }

    /**
     * Replaces the contents of all stores with those of another backend, which came with a snapshot
     * from the leader.
     */
    public void restore(Backend fresh) {
        // Like upstream, restore the leases first, so that keys can be attached to them.
        lessor.restore(fresh);
        mvcc.restore(fresh);
        alarms = AlarmStore.open(fresh);
        auth.restore(fresh);
        cluster.restore(fresh);
        backend = fresh;
    }
}

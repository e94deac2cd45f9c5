package io.jarnetes.tests.simulation.cluster.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.etcd.server.apply.ApplyResult;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.storage.alarm.AlarmStore;
import io.jarnetes.etcd.storage.auth.AuthStore;
import io.jarnetes.etcd.storage.auth.TokenProvider;
import io.jarnetes.etcd.storage.auth.TokenProviders;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.backend.MemoryFile;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.mvcc.RangeOptions;
import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import io.jarnetes.tests.simulation.cluster.checks.Command;
import io.jarnetes.tests.simulation.cluster.checks.Model;
import io.jarnetes.tests.simulation.cluster.checks.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A member's state machine: the real stores on the real backend, and a hash of their keys. */
public final class Machine {
    private static final int COMMIT_BATCH = 10_000;
    private static final int MAX_LEARNERS = 1;

    private final BackendOptions options;
    private final Stores stores;
    private final Mvcc mvcc;

    /** The part of each key in the hash of the state. */
    private final Map<String, Long> parts = new HashMap<>();

    private long content;
    private MemoryFile file;

    /**
     * @param synced the last entry that the member's log has on disk
     */
    public Machine(long member, MemoryFile file, LongSupplier synced) {
        this.file = file;
        options = new BackendOptions(0, COMMIT_BATCH, () -> 0, synced);
        Backend backend = Backend.over(file, options);
        Lessor lessor = Lessor.open(backend, 1, () -> 0);
        mvcc = Mvcc.open(backend, lessor);
        TokenProvider none = TokenProviders.parse("", 0, () -> 0, () -> 0, () -> 0);
        stores =
                new Stores(
                        backend,
                        mvcc,
                        lessor,
                        AuthStore.open(backend, none, 0),
                        AlarmStore.open(backend),
                        RaftCluster.open(backend, 1, member, MAX_LEARNERS),
                        null);
        noteAll();
    }

    /** Continues with the database of a leader's snapshot. */
    public void restore(MemoryFile received) {
        file = received;
        stores.restore(Backend.over(received, options));
        noteAll();
    }

    private void noteAll() {
        parts.clear();
        content = 0;
        for (KeyValue kv : mvcc.range(KeyRange.all(), RangeOptions.LATEST).kvs()) {
            note(new String(kv.key(), UTF_8), kv);
        }
    }

    public Mvcc mvcc() {
        return mvcc;
    }

    public Stores stores() {
        return stores;
    }

    public long index() {
        return stores.backend().consistentIndex();
    }

    /** Updates the hash after a command, and returns the outcome that its client is told. */
    public Outcome applied(Command command, ApplyResult result) {
        long before = content;
        command.keys().forEach(this::note);
        if (command instanceof Command.Compact || command instanceof Command.Admin) {
            // The hash and the ledger show whether it was refused.
            return new Outcome(mvcc.revision(), content != before, false);
        }
        if (result.failure() != null) {
            return new Outcome(mvcc.revision(), false, true);
        }
        return switch (result.response()) {
            case PutResponse put -> new Outcome(put.getHeader().getRevision(), true, false);
            case TxnResponse txn ->
                    new Outcome(txn.getHeader().getRevision(), txn.getSucceeded(), false);
            case DeleteRangeResponse delete ->
                    new Outcome(delete.getHeader().getRevision(), delete.getDeleted() > 0, false);
            case null, default -> throw new AssertionError(command + " gives " + result);
        };
    }

    private @Nullable KeyValue pair(String key) {
        KeyRange range = KeyRange.of(key.getBytes(UTF_8));
        List<KeyValue> found = mvcc.range(range, RangeOptions.LATEST).kvs();
        return found.isEmpty() ? null : found.getFirst();
    }

    public @Nullable String value(String key) {
        KeyValue kv = pair(key);
        return kv == null ? null : new String(kv.value(), UTF_8);
    }

    private void note(String key) {
        note(key, pair(key));
    }

    private void note(String key, @Nullable KeyValue kv) {
        long part = kv == null ? 0 : part(key, kv);
        Long before = parts.put(key, part);
        content += part - (before == null ? 0 : before);
    }

    private static long part(String key, KeyValue kv) {
        int value = new String(kv.value(), UTF_8).hashCode();
        return Model.pairHash(
                key.hashCode(), value, kv.createRevision(), kv.modRevision(), kv.version());
    }

    /** The hash of the present state, which must equal {@link Model#stateHash()} at this index. */
    public long stateHash() {
        return Model.stateHash(mvcc.revision(), mvcc.compactRevision(), content);
    }

    /** Commits if possible; returns false if changes are left. */
    public boolean commit() {
        return stores.backend().commit();
    }

    /** A copy of the committed database, for sending it. */
    public MemoryFile committed() {
        return file.copy();
    }

    /** Does the work of the background threads. */
    public void settle() {
        while (mvcc.syncWatchers()) {
            // There are more revisions than one batch can have.
        }
        mvcc.syncVictims();
        if (mvcc.compactStep()) {
            stores.backend().requestCommit();
        }
    }
}

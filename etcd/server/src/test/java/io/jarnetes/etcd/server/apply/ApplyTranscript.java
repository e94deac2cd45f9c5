package io.jarnetes.etcd.server.apply;

import com.google.protobuf.TextFormat;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseRevokeResponse;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.storage.alarm.AlarmStore;
import io.jarnetes.etcd.storage.auth.AuthStore;
import io.jarnetes.etcd.storage.auth.TokenProviders;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.backend.MemoryFile;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands of a transcript on a member's stores and applier:
 *
 * <ul>
 *   <li>{@code begin 3.5|3.6|3.7 [QUOTA]} makes an empty member with these rules;
 *   <li>{@code restart} creates a new applier for the existing stores;
 *   <li>anything else is an InternalRaftRequest in protobuf's text format, which is applied; {@code
 *       USER:} before it sets the user, with the current auth revision.
 * </ul>
 */
final class ApplyTranscript implements ApplyEvents {
    private static final int CHEAP_BCRYPT = 4;

    private final List<String> lines = new ArrayList<>();
    private @Nullable Stores stores;
    private @Nullable Applier applier;
    private ApplyRules rules = ApplyRules.V3_6;
    private long quotaBytes;
    private long index;

    List<String> run(String line) throws TextFormat.ParseException {
        lines.clear();
        String[] words = line.split(" ");
        switch (words[0]) {
            case "begin" -> {
                rules = ApplyRules.valueOf("V" + words[1].replace('.', '_'));
                quotaBytes = words.length > 2 ? Long.parseLong(words[2]) : 0;
                begin();
            }
            case "restart" -> restart();
            default -> apply(line);
        }
        return lines;
    }

    private void begin() {
        Backend backend = Backend.over(new MemoryFile(), BackendOptions.defaults());
        Lessor lessor = Lessor.open(backend, 1, () -> 0);
        stores =
                new Stores(
                        backend,
                        Mvcc.open(backend, lessor),
                        lessor,
                        AuthStore.open(
                                backend,
                                TokenProviders.parse(
                                        "simple", 300, new Random(1), () -> 0, () -> 0),
                                CHEAP_BCRYPT),
                        AlarmStore.open(backend),
                        RaftCluster.open(backend, 1, 1, 1),
                        null);
        index = 0;
        restart();
    }

    private void restart() {
        Stores now = Objects.requireNonNull(stores);
        Quota quota = new Quota(now, quotaBytes, rules);
        applier = new Applier(now, quota, this, StartMembership.NONE, rules, Log.none());
    }

    private void apply(String line) throws TextFormat.ParseException {
        InternalRaftRequest.Builder request = InternalRaftRequest.newBuilder();
        String[] parts = line.split(": ?", 2);
        boolean asked = parts[0].matches("\\w+") && !parts[1].startsWith("\"");
        TextFormat.merge(asked ? parts[1] : line, request);
        request.getHeaderBuilder().setID(++index);
        if (asked) {
            request.getHeaderBuilder()
                    .setUsername(parts[0])
                    .setAuthRevision(Objects.requireNonNull(stores).auth().revision());
        }
        Objects.requireNonNull(applier)
                .apply(new Entry(EntryType.NORMAL, 1, index, request.build().toByteArray()));
    }

    private void result(String prefix, ApplyResult result) {
        RuntimeException failure = result.failure();
        lines.add(
                prefix
                        + (failure != null
                                ? "refused: " + failure.getMessage()
                                : "revision " + revision(result)));
    }

    /** For leases, shows the response's own revision, which the applier must set. */
    private long revision(ApplyResult result) {
        return switch (result.response()) {
            case LeaseGrantResponse grant -> grant.getHeader().getRevision();
            case LeaseRevokeResponse revoke -> revoke.getHeader().getRevision();
            case null, default -> Objects.requireNonNull(stores).mvcc().revision();
        };
    }

    @Override
    public void done(long requestId, ApplyResult result) {
        result("", result);
    }

    @Override
    public void outOfSpace(long requestId, ApplyResult result) {
        lines.add("revision " + Objects.requireNonNull(stores).mvcc().revision());
        result("out of space, ", result);
    }

    @Override
    public void compactionScheduled() {
        lines.add("compaction scheduled");
    }

    @Override
    public void termBegun() {}

    @Override
    public void memberChanged(long id, @Nullable Member member) {}

    @Override
    public ConfState applyConfChange(ConfChange change) {
        throw new UnsupportedOperationException("conf changes are raft's: " + change);
    }
}

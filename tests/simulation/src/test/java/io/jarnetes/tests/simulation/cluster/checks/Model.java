package io.jarnetes.tests.simulation.cluster.checks;

import io.jarnetes.etcd.proto.etcdserverpb.AlarmMember;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmType;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.storage.lease.Lessor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A deliberately simple model of the store: a map, and a list of all events. It applies each
 * command once, in the order of the log, and the members are compared with it.
 */
public final class Model {
    /** A change of a key, as a watcher must see it. */
    public record Change(String key, @Nullable String value, long revision) {}

    private record Pair(String value, long created, long modified, long version) {}

    private final TreeMap<String, Pair> pairs = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();

    /** The position in {@code changes} at which each revision begins. */
    private final Longs begins = new Longs();

    private final Set<AlarmMember> alarms = new LinkedHashSet<>();
    private final Set<Long> leases = new HashSet<>();

    /** The lease of each key that has one. */
    private final TreeMap<String, Long> attached = new TreeMap<>();

    private long revision = 1;
    private long compacted = -1;
    private long content;

    Outcome apply(Command command) {
        if (!(command instanceof Command.Admin) && isStopped(command)) {
            return new Outcome(revision, false, !(command instanceof Command.Compact));
        }
        int before = changes.size();
        switch (command) {
            case Command.Admin admin -> administer(admin.request());
            case Command.Put put -> put(put.key(), put.value());
            case Command.Both both -> {
                put(both.first(), both.value());
                put(both.second(), both.value());
            }
            case Command.Delete delete -> remove(delete.key());
            case Command.Cas cas -> {
                Pair now = pairs.get(cas.key());
                if (now != null && now.value.equals(cas.expected())) {
                    put(cas.key(), cas.value());
                }
            }
            case Command.Compact compact -> {
                if (compact.revision() > compacted && compact.revision() <= revision) {
                    compacted = compact.revision();
                }
            }
        }
        boolean changed = changes.size() > before;
        if (changed) {
            revision++;
            begins.set(revision, before);
        }
        return new Outcome(revision, changed, false);
    }

    private boolean isStopped(Command command) {
        boolean frees = command instanceof Command.Delete || command instanceof Command.Compact;
        return frees ? isCorrupt() : !alarms.isEmpty();
    }

    private boolean isCorrupt() {
        return alarms.stream().anyMatch(alarm -> alarm.getAlarm() == AlarmType.CORRUPT);
    }

    /** Follows alarms and leases, which decide about keys. Root sends all these requests. */
    private void administer(InternalRaftRequest request) {
        if (request.hasAlarm()) {
            alarm(request.getAlarm());
        } else if (request.hasLeaseGrant()) {
            LeaseGrantRequest grant = request.getLeaseGrant();
            if (alarms.isEmpty() && grant.getTTL() <= Lessor.MAX_LEASE_TTL_SECONDS) {
                leases.add(grant.getID());
            }
        } else if (request.hasLeaseRevoke()) {
            long lease = request.getLeaseRevoke().getID();
            if (!isCorrupt() && leases.remove(lease)) {
                attached.entrySet().stream()
                        .filter(key -> key.getValue() == lease)
                        .forEach(key -> remove(key.getKey()));
                attached.values().removeIf(id -> id == lease);
            }
        } else if (request.hasPut()) {
            PutRequest put = request.getPut();
            if (alarms.isEmpty() && leases.contains(put.getLease())) {
                put(put.getKey().toStringUtf8(), put.getValue().toStringUtf8());
                attached.put(put.getKey().toStringUtf8(), put.getLease());
            }
        }
    }

    private void alarm(AlarmRequest request) {
        AlarmMember alarm =
                AlarmMember.newBuilder()
                        .setMemberID(request.getMemberID())
                        .setAlarm(request.getAlarm())
                        .build();
        if (request.getAction() == AlarmRequest.AlarmAction.ACTIVATE) {
            alarms.add(alarm);
        } else {
            alarms.remove(alarm);
        }
    }

    /** The active alarms. */
    public List<AlarmMember> alarms() {
        return List.copyOf(alarms);
    }

    private void put(String key, String value) {
        Pair before = pairs.get(key);
        long next = revision + 1;
        Pair after =
                before == null
                        ? new Pair(value, next, next, 1)
                        : new Pair(value, before.created, next, before.version + 1);
        replace(key, before, after);
        changes.add(new Change(key, value, next));
    }

    private void remove(String key) {
        Pair before = pairs.get(key);
        if (before != null) {
            replace(key, before, null);
            changes.add(new Change(key, null, revision + 1));
        }
    }

    private void replace(String key, @Nullable Pair before, @Nullable Pair after) {
        if (before != null) {
            content -= hash(key, before);
        }
        if (after == null) {
            pairs.remove(key);
        } else {
            pairs.put(key, after);
            content += hash(key, after);
        }
    }

    private static long hash(String key, Pair p) {
        return pairHash(key.hashCode(), p.value.hashCode(), p.created, p.modified, p.version);
    }

    /** The contribution of one pair to {@link #stateHash}. */
    public static long pairHash(int key, int value, long created, long modified, long version) {
        long names = Trace.mix(key, value);
        return Trace.mix(Trace.mix(Trace.mix(names, created), modified), version);
    }

    /** The hash of a state, never 0; {@code content} is the sum over all pairs. */
    public static long stateHash(long revision, long compacted, long content) {
        return Trace.mix(Trace.mix(content, revision), compacted) | 1;
    }

    public long stateHash() {
        return stateHash(revision, compacted, content);
    }

    public long revision() {
        return revision;
    }

    /** All changes of these revisions, in order. */
    public List<Change> changes(long from, long to) {
        if (from > to || from > revision) {
            return List.of();
        }
        int begin = (int) begins.get(Math.max(from, 2));
        int end = to >= revision ? changes.size() : (int) begins.get(to + 1);
        return changes.subList(begin, end);
    }
}

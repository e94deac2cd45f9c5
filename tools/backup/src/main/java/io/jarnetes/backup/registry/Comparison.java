package io.jarnetes.backup.registry;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.backup.files.Steps;
import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.ObjectChanges;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Finds what was created, changed and deleted between two revisions, of one store or of two. */
public final class Comparison {
    /** The types that are written all the time, even if nothing happens. */
    public static final Set<String> NOISE =
            Set.of("events", "leases", "masterleases", "peerserverleases", "compact_rev_key");

    private final TreeCodec codec = TreeCodec.of(Schema.builtIn());
    private final Side from;
    private final Side to;
    private final ReadAhead earlier;
    private final ReadAhead later;
    private final Predicate<String> wanted;
    private final boolean withNoise;

    /** The revision of each key's last deletion between the two, if the history has it. */
    private final Map<String, Long> deletions = new HashMap<>();

    private final List<Change> changes = new ArrayList<>();
    private final Set<String> uncompared = new HashSet<>();
    private int leftOut;

    public record Side(Registry registry, long revision) {
        public StoreReader store() {
            return registry.store();
        }
    }

    /**
     * @param revision 0 for a deletion that the history doesn't have
     * @param time empty unless the object tells it, because etcd stores no times
     * @param key as printable text
     */
    record Change(
            long revision,
            String time,
            String event,
            String key,
            String detail,
            @Nullable Marks salvage) {}

    /**
     * @param changes in the order of their revisions
     * @param leftOut how many keys were noise
     */
    public record Result(long from, long to, List<Change> changes, int leftOut) {}

    public Comparison(Side from, Side to, Predicate<String> wanted, boolean withNoise) {
        this.from = from;
        this.to = to;
        earlier = ReadAhead.of(from.store());
        later = ReadAhead.of(to.store());
        this.wanted = wanted;
        this.withNoise = withNoise;
    }

    public Result run(Steps steps) {
        // In order, so that they can be read ahead.
        Set<String> suspects = new TreeSet<>();
        steps.begin("Reading the history");
        long start = Math.max(from.revision(), to.registry().oldest());
        to.store()
                .replay(
                        start,
                        to.revision(),
                        write -> {
                            Pair pair = write.after();
                            steps.reached(pair.revision() - start, to.revision() - start);
                            suspects.add(pair.key());
                            if (pair.deleted()) {
                                deletions.put(pair.key(), pair.revision());
                            }
                        });
        steps.begin("Comparing");
        if (from.store() != to.store()) {
            compareAll(suspects, steps);
        }
        int done = 0;
        for (String key : suspects) {
            steps.reached(done++, suspects.size());
            if (wanted.test(key)) {
                compare(key, later.get(key, to.revision()));
            }
        }
        changes.sort(Comparator.comparingLong(Change::revision).thenComparing(Change::key));
        return new Result(from.revision(), to.revision(), changes, leftOut);
    }

    /** Whether {@link #run} found that the key's bytes differ, but couldn't read its values. */
    public boolean isUncompared(String key) {
        return uncompared.contains(key);
    }

    /**
     * Two stores can differ at the same revision, as after a restore, so this compares every key
     * that the second one has. It leaves the other keys in {@code suspects}.
     */
    private void compareAll(Set<String> suspects, Steps steps) {
        from.store().keys("", from.revision(), pair -> suspects.add(pair.key()));
        int total = suspects.size();
        to.store()
                .values(
                        "",
                        "",
                        to.revision(),
                        pair -> {
                            suspects.remove(pair.key());
                            steps.reached(total - suspects.size(), total);
                            if (wanted.test(pair.key())) {
                                compare(pair.key(), pair);
                            }
                            return true;
                        });
    }

    private void compare(String key, @Nullable Pair after) {
        Pair before = earlier.get(key, from.revision());
        if (before != null
                && after != null
                && !deletions.containsKey(key)
                && Arrays.equals(before.value(), after.value())) {
            return;
        }
        if (!withNoise && NOISE.contains(to.registry().names().place(key).type())) {
            leftOut++;
        } else if (after == null) {
            deleted(key, before);
        } else if (before == null
                && from.store() instanceof SalvagedStore
                && after.created() > 0
                && after.created() <= from.revision()) {
            add(after.revision(), "", "unreadable", key, "its earlier value wasn't found");
        } else if (before == null || deletions.containsKey(key)) {
            created(after, deletions.containsKey(key) ? "recreated" : "created");
        } else {
            changed(before, after);
        }
    }

    private void deleted(String key, @Nullable Pair before) {
        long revision = deletions.getOrDefault(key, 0L);
        String event = before == null ? "created+deleted" : "deleted";
        if (revision == 0 && to.store() instanceof SalvagedStore) {
            add(0, "", "missing", key, "deleted, or lost through damage");
        } else if (revision == 0) {
            String time = deletionTime(from.registry().object(before));
            add(0, time, event, key, "the history doesn't have the revision");
        } else {
            add(revision, deletionTime(key, revision), event, key, began(key, revision));
        }
    }

    private void created(Pair pair, String event) {
        ObjectNode object = to.registry().object(pair);
        Long deletion = deletions.get(pair.key());
        add(
                pair.created() == 0 ? pair.revision() : pair.created(),
                object == null ? "" : Ref.text(object, "/metadata/creationTimestamp"),
                // A value from the WAL may not tell when its key was created.
                pair.created() == 0 ? "written" : event,
                pair.key(),
                deletion == null ? "" : earlierDeletion(pair.key(), deletion));
        if (Registry.isTerminating(object)) {
            terminating(pair, object);
        }
    }

    private String earlierDeletion(String key, long deletion) {
        String revision = Marks.revision(deletion, marksOfDeletion(key, deletion));
        String began = began(key, deletion);
        return ("deleted at revision " + revision + " " + deletionTime(key, deletion)).strip()
                + (began.isEmpty() ? "" : ", " + began);
    }

    private void terminating(Pair pair, @Nullable ObjectNode object) {
        String began = began(pair.key(), pair.revision() + 1);
        add(pair.revision(), deletionTime(object), "terminating", pair.key(), began);
    }

    private void changed(Pair before, Pair after) {
        Content old = from.registry().readable(before);
        Content now = to.registry().readable(after);
        if (old == null || now == null) {
            uncompared.add(after.key());
            add(after.revision(), "", "unreadable", after.key(), "the stored bytes differ");
            return;
        }
        ObjectNode oldObject = old.object();
        ObjectNode object = now.object();
        if (oldObject == null || object == null) {
            if (!Arrays.equals(old.plain(), now.plain())) {
                add(after.revision(), "", "changed", after.key(), "");
            }
        } else if (!Ref.of(oldObject).uid().equals(Ref.of(object).uid())) {
            created(after, "recreated");
        } else if (Registry.isTerminating(object) && !Registry.isTerminating(oldObject)) {
            terminating(after, object);
        } else if (old.format().equals(now.format())) {
            changed(after, oldObject, object);
        } else {
            changed(after, canonical(oldObject), canonical(object));
        }
    }

    private void changed(Pair pair, ObjectNode before, ObjectNode after) {
        List<String> areas =
                ObjectChanges.areas(before, after)
                        .filter(area -> !area.matches("apiVersion|metadata\\.selfLink"))
                        .toList();
        if (areas.isEmpty()) {
            return;
        }
        if (!withNoise && ObjectChanges.isHeartbeat(before, after, areas)) {
            leftOut++;
            return;
        }
        // Only a time that is new can be that of this change.
        List<String> known = times(before);
        String time =
                times(after).stream()
                        .filter(each -> !known.contains(each))
                        .max(Comparator.naturalOrder())
                        .orElse("");
        add(pair.revision(), time, "changed", pair.key(), String.join(", ", areas));
    }

    private static List<String> times(ObjectNode object) {
        return object.at("/metadata/managedFields")
                .valueStream()
                .map(entry -> Ref.text(entry, "/time"))
                .toList();
    }

    /** JSON and protobuf write empty fields differently. */
    private ObjectNode canonical(ObjectNode object) {
        try {
            return codec.canonical(codec.decode(object, new GroupVersionKind("", "", "")).object());
        } catch (DecodeException e) {
            return object;
        }
    }

    private String began(String key, long deletion) {
        long intact = to.registry().lastIntact(key, deletion - 1);
        if (intact == 0 || intact == deletion - 1) {
            return "";
        }
        Marks marks = Marks.of(to.store(), to.store().get(key, intact));
        boolean known =
                marks == null
                        ? !(to.store() instanceof SalvagedStore)
                        : marks.revisionKnown() && !marks.mayBeOutdated();
        return known ? "intact until revision " + intact : "";
    }

    private String deletionTime(String key, long deletion) {
        return deletionTime(to.registry().object(to.store().get(key, deletion - 1)));
    }

    /** When the deletion was asked for. A Pod's deletionTimestamp is its deadline instead. */
    private static String deletionTime(@Nullable ObjectNode object) {
        if (object == null) {
            return "";
        }
        try {
            return Instant.parse(Ref.text(object, "/metadata/deletionTimestamp"))
                    .minusSeconds(object.at("/metadata/deletionGracePeriodSeconds").intValue(0))
                    .toString();
        } catch (DateTimeParseException e) {
            return "";
        }
    }

    private void add(long revision, String time, String event, String key, String detail) {
        changes.add(
                new Change(revision, time, event, KeyText.of(key), detail, marks(key, revision)));
    }

    /** The marks of the later side, or of the earlier one if only that is salvaged. */
    private @Nullable Marks marks(String key, long revision) {
        Marks before =
                from.store() instanceof SalvagedStore
                        ? Marks.of(from.store(), earlier.get(key, from.revision()))
                        : null;
        if (revision == 0 || !(to.store() instanceof SalvagedStore)) {
            return before;
        }
        Pair after = later.get(key, to.revision());
        if (after == null) {
            before = Marks.of(to.store(), to.store().get(key, revision - 1));
        }
        Marks marks = after == null ? marksOfDeletion(key, revision) : Marks.of(to.store(), after);
        return marks == null ? null : marks.after(before);
    }

    private @Nullable Marks marksOfDeletion(String key, long revision) {
        return Marks.of(to.store(), new Pair(key, null, 0, revision, 0, 0));
    }
}

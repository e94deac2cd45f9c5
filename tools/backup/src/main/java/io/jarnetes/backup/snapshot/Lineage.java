package io.jarnetes.backup.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.salvage.Provenance;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.cluster.directory.LastRestore;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.View;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValueCodec;
import io.jarnetes.etcd.storage.mvcc.kv.Revision;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What tells one history of etcd's data from another. The cluster's ID doesn't: it follows from the
 * peer URLs, and a snapshot has none. Whatever damage has made unknown counts as equal.
 */
final class Lineage {
    private static final Pattern UID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Each write takes its main revision, its sub-revision, and the hashes of key and value. */
    private static final int WRITE_LONGS = 4;

    private static final long UNKNOWN_VALUE = Long.MAX_VALUE;

    final long revision;

    /** Of the namespace {@code default}, which a cluster creates once; empty if it is unknown. */
    final String uid;

    /** The IDs of present and removed members. Most restores make new ones. */
    final Set<String> members;

    private final long[] writes;

    /** Restored without a bump, and never run: any later revision is from before that restore. */
    private final boolean turnedBack;

    final LogEnd end;

    /** The last entry of a log, committed or not, and the revision after it. */
    record LogEnd(long term, long index, long revision) {
        static final LogEnd UNKNOWN = new LogEnd(0, 0, 0);

        boolean isAfter(LogEnd other) {
            return other.term > 0 && (term == other.term ? index > other.index : term > other.term);
        }
    }

    private Lineage(
            long revision,
            String uid,
            Set<String> members,
            long[] writes,
            boolean turnedBack,
            LogEnd end) {
        this.end = end;
        this.revision = revision;
        this.uid = uid;
        this.members = members;
        this.writes = writes;
        this.turnedBack = turnedBack;
    }

    static Lineage ofSource(LastRestore restore) {
        return new Lineage(
                restore.sourceRevision(),
                restore.sourceUid(),
                restore.sourceMembers(),
                new long[0],
                false,
                LogEnd.UNKNOWN);
    }

    /** Leaves out the database's writes after the store's revision, which may not be committed. */
    static Lineage of(StoreReader store, Backend database, String prefix, LogEnd end) {
        long revision = store.position().revision();
        LongStream.Builder writes = LongStream.builder();
        Set<String> members = new TreeSet<>();
        try (View view = database.view()) {
            view.scan(
                    Bucket.KEY,
                    Revision.encode(0),
                    Revision.encode(revision + 1),
                    (at, value) -> {
                        Revision place = Revision.decode(at);
                        writes.add(place.main())
                                .add(place.sub())
                                .add(
                                        Arrays.hashCode(
                                                KeyValueCodec.decode(MemorySegment.ofArray(value))
                                                        .key()))
                                .add(Arrays.hashCode(value));
                        return true;
                    });
            for (Bucket bucket : List.of(Bucket.MEMBERS, Bucket.MEMBERS_REMOVED)) {
                view.scan(
                        bucket,
                        new byte[0],
                        null,
                        (id, _) -> {
                            members.add(new String(id, ISO_8859_1).replaceAll("\\W", ""));
                            return true;
                        });
            }
        }
        byte[] last = database.get(Bucket.KEY, Revision.encode(revision));
        boolean bumped = last != null && last.length == 0;
        boolean neverRan =
                database.consistentTerm() == 1 && database.consistentIndex() <= members.size();
        return new Lineage(
                revision,
                uid(store, prefix),
                members,
                writes.build().toArray(),
                neverRan && !bumped,
                end);
    }

    /**
     * Takes only the keys of certain writes, because damage may have changed their values.
     *
     * @param began the revision of the last restore, which is added to estimated revisions
     */
    static Lineage of(SalvagedStore store, String prefix, long began) {
        Map<Long, Integer> keys = new TreeMap<>();
        store.keys(
                prefix,
                0,
                pair -> {
                    Provenance found = store.provenance(pair);
                    if (found.revisionKnown() && found.doubt() == null) {
                        keys.put(pair.revision(), Arrays.hashCode(pair.key().getBytes(ISO_8859_1)));
                    }
                });
        LongStream.Builder writes = LongStream.builder();
        keys.forEach((at, key) -> writes.add(at).add(0).add(key).add(UNKNOWN_VALUE));
        String uid = uid(store, prefix);
        // Without its database, a WAL's revisions may be estimates that are counted from 1.
        long found = store.position().revision();
        long revision = uid.isEmpty() && keys.isEmpty() && found < began ? began + found : found;
        return new Lineage(
                revision, uid, Set.of(), writes.build().toArray(), false, LogEnd.UNKNOWN);
    }

    private static String uid(StoreReader store, String prefix) {
        Matcher uid = UID.matcher(text(store.get(prefix + "/namespaces/default", 0)));
        return uid.find() ? uid.group() : "";
    }

    /** Strings can be found in it, whether the value is JSON or protobuf. */
    static String text(@Nullable Pair pair) {
        byte[] value = pair == null ? null : pair.value();
        return value == null || StoredValues.encoding(value).encrypted()
                ? ""
                : new String(value, ISO_8859_1);
    }

    /** Whether one of the two can be an earlier state of the other, with no restore between. */
    boolean agreesWith(Lineage other) {
        return (uid.isEmpty() || other.uid.isEmpty() || uid.equals(other.uid))
                && (members.isEmpty()
                        || other.members.isEmpty()
                        || !Collections.disjoint(members, other.members))
                && Math.abs(revision - other.revision) < SavedCluster.REVISION_MARGIN / 2
                && (revision == other.revision || !(turnedBack || other.turnedBack))
                && !lacksWritesOf(other)
                && !other.lacksWritesOf(this)
                && agree(writes, other.writes);
    }

    /**
     * A later log has all committed writes of an earlier one, unless a restore has reset the log.
     */
    private boolean lacksWritesOf(Lineage other) {
        return end.isAfter(other.end) && end.revision() < other.revision;
    }

    private static boolean agree(long[] one, long[] other) {
        int i = 0;
        int j = 0;
        while (i < one.length && j < other.length) {
            int order = Arrays.compare(one, i, i + 2, other, j, j + 2);
            int known =
                    one[i + 3] == UNKNOWN_VALUE || other[j + 3] == UNKNOWN_VALUE ? 3 : WRITE_LONGS;
            if (order == 0 && !Arrays.equals(one, i, i + known, other, j, j + known)) {
                return false;
            }
            i += order <= 0 ? WRITE_LONGS : 0;
            j += order >= 0 ? WRITE_LONGS : 0;
        }
        return true;
    }
}

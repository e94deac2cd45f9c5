package io.jarnetes.backup.salvage;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.backup.salvage.MemberBytes.DbFault;
import io.jarnetes.backup.salvage.MemberBytes.WalFault;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Damages copies of a member's files, and compares what is salvaged with the known history. */
final class SalvagePromises {
    private final KnownHistory history;
    private final Path member;
    private final MemberBytes whole;
    private final long savedRevision;
    private final boolean checksEstimates;

    /**
     * @param checksEstimates whether deletions from the WAL must be in the right order. That can be
     *     only an estimate, so it needs files that are the same in each run.
     */
    SalvagePromises(KnownHistory history, Path member, boolean checksEstimates) throws IOException {
        this.checksEstimates = checksEstimates;
        this.history = history;
        this.member = member;
        whole = new MemberBytes(member);
        try (SnapshotReader saved = SnapshotReader.open(member.resolve("snap/db"))) {
            savedRevision = saved.position().revision();
        }
    }

    /** Tries each fault where the other file can't make up for it, and in a random combination. */
    void check(RandomGenerator random) throws IOException {
        List<DbFault> ofDb = List.of(DbFault.values());
        List<WalFault> ofWal = List.of(WalFault.values());
        for (DbFault fault : ofDb) {
            check(List.of(fault), WalFault.GONE, random);
            check(
                    List.of(fault, ofDb.get(random.nextInt(ofDb.size()))),
                    ofWal.get(random.nextInt(ofWal.size())),
                    random);
        }
        for (WalFault fault : ofWal) {
            check(List.of(DbFault.NONE), fault, random);
            check(List.of(DbFault.GONE), fault, random);
        }
    }

    private void check(List<DbFault> ofDb, WalFault ofWal, RandomGenerator random)
            throws IOException {
        MemberBytes damaged = new MemberBytes(whole);
        ofDb.forEach(fault -> damaged.damage(fault, random));
        damaged.damage(ofWal, random);
        Findings found = new Findings("db %s, WAL %s".formatted(ofDb, ofWal));
        damaged.salvage(member, found::read);

        found.requireTrue();
        if (checksEstimates || ofWal == WalFault.GONE) {
            found.requireDeletionsInPlace();
        }
        // Nothing shows that a WAL once went on, so "current" ends where the files are known to
        // end.
        boolean hasEnd =
                ofWal == WalFault.NONE || (ofWal == WalFault.PURGED && damaged.wal.size() > 1);
        found.requireMarks(
                hasEnd
                        ? history.revision()
                        : damaged.pages(MemberBytes.LEAF).length > 0 ? savedRevision : 0);
        for (int page : whole.pages(MemberBytes.LEAF)) {
            int end = page + (1 + whole.numbers().getInt(page + 12)) * whole.pageBytes;
            if (end <= damaged.db.length
                    && Arrays.equals(whole.db, page, end, damaged.db, page, end)) {
                valuesOn(page).forEach(pair -> found.require(pair, end - page == whole.pageBytes));
            }
        }
        if (ofWal == WalFault.NONE) {
            // A whole WAL decides all but its last entry. A damaged db may contradict it.
            boolean decides = damaged.db.length == 0 || Arrays.equals(damaged.db, whole.db);
            history.values()
                    .forEach(pair ->
                            found.require(pair, decides && pair.revision() < history.revision()));
        }
    }

    /** The values of a leaf; none if it is free and a part of it has been used again. */
    private List<Pair> valuesOn(int page) {
        ByteBuffer bytes = whole.numbers();
        List<Pair> values = new ArrayList<>();
        for (int i = 0; i < bytes.getShort(page + 10); i++) {
            int element = page + 16 + 16 * i;
            int at = element + bytes.getInt(element + 4) + bytes.getInt(element + 8);
            // The key of a put is a revision of 17 bytes.
            if (bytes.getInt(element + 8) != 17) {
                continue;
            }
            try {
                KeyValue stored = KeyValue.parseFrom(bytes.slice(at, bytes.getInt(element + 12)));
                Pair known =
                        history.of(stored.getKey().toStringUtf8()).get(stored.getModRevision());
                if (known == null
                        || !Arrays.equals(known.value(), stored.getValue().toByteArray())) {
                    return List.of();
                }
                values.add(known);
            } catch (InvalidProtocolBufferException e) {
                return List.of();
            }
        }
        return values;
    }

    private record Found(Pair pair, Provenance marks) {}

    /** The result of one salvage. */
    private final class Findings {
        private final String damage;
        private final List<Found> writes = new ArrayList<>();
        private final List<Found> current = new ArrayList<>();

        Findings(String damage) {
            this.damage = damage;
        }

        void read(SalvagedStore store) {
            store.replay(
                    0,
                    store.position().revision(),
                    change ->
                            writes.add(
                                    new Found(change.after(), store.provenance(change.after()))));
            store.values("", "", 0, pair -> current.add(new Found(pair, store.provenance(pair))));
        }

        void requireTrue() {
            for (Found found : Stream.concat(writes.stream(), current.stream()).toList()) {
                Pair pair = found.pair();
                if (!found.marks().certain()) {
                    continue;
                }
                Pair real = real(pair);
                holds(real != null, "certain, but never stored", found);
                if (found.marks().revisionKnown()) {
                    real = history.of(pair.key()).get(pair.revision());
                    holds(real != null && same(real, pair), "wrong revision", found);
                    holds(
                            pair.created() == 0
                                    || (real != null
                                            && real.withoutValue().equals(pair.withoutValue())),
                            "wrong version, creation or lease",
                            found);
                }
            }
        }

        /** A certain deletion really lies between the known revisions before and after it. */
        void requireDeletionsInPlace() {
            Map<String, Long> lastValues = new HashMap<>();
            Map<String, Long> deletions = new HashMap<>();
            for (Found found : writes.stream().filter(each -> each.marks().certain()).toList()) {
                String key = found.pair().key();
                if (found.pair().deleted()) {
                    long earliest =
                            history
                                    .of(key)
                                    .tailMap(lastValues.getOrDefault(key, 0L))
                                    .values()
                                    .stream()
                                    .filter(Pair::deleted)
                                    .mapToLong(Pair::revision)
                                    .findFirst()
                                    .orElse(0);
                    holds(earliest > 0, "not deleted after the value before", found);
                    deletions.put(key, earliest);
                } else if (found.marks().revisionKnown()) {
                    long revision = found.pair().revision();
                    holds(
                            deletions.getOrDefault(key, 0L) < revision,
                            "not deleted before this value",
                            found);
                    lastValues.put(key, revision);
                }
            }
        }

        /** A value that was replaced or deleted up to this revision must not look current. */
        void requireMarks(long revision) {
            long now =
                    writes.stream()
                            .filter(found ->
                                    found.marks().certain() && found.marks().revisionKnown())
                            .mapToLong(found -> found.pair().revision())
                            .reduce(revision, Math::max);
            for (Found found : current) {
                Provenance marks = found.marks();
                if (marks.certain() && !marks.mayBeOutdated() && !marks.mayBeDeleted()) {
                    holds(next(found.pair(), now) == null, "unmarked, but not current", found);
                }
            }
            for (Found found : writes) {
                Provenance marks = found.marks();
                if (marks.certain() && !marks.mayBeOutdated() && !found.pair().deleted()) {
                    Pair next = next(found.pair(), now);
                    holds(
                            next == null || next.deleted() || copiesOf(next).findAny().isPresent(),
                            "unmarked, but the next value is lost",
                            found);
                }
            }
        }

        void require(Pair real, boolean certain) {
            List<Found> copies = copiesOf(real).toList();
            holds(!copies.isEmpty(), "intact, but not found", new Found(real, Provenance.STORED));
            holds(
                    !certain || copies.stream().anyMatch(found -> found.marks().certain()),
                    "intact, but uncertain",
                    copies.getFirst());
        }

        private Stream<Found> copiesOf(Pair real) {
            return writes.stream().filter(found -> same(found.pair(), real));
        }

        private @Nullable Pair real(Pair pair) {
            return history.of(pair.key()).values().stream()
                    .filter(each -> same(each, pair))
                    .findFirst()
                    .orElse(null);
        }

        private @Nullable Pair next(Pair pair, long now) {
            var next =
                    history.of(pair.key())
                            .higherEntry(Objects.requireNonNull(real(pair)).revision());
            return next == null || next.getKey() > now ? null : next.getValue();
        }

        private void holds(boolean promise, String fault, Found found) {
            if (!promise) {
                String key = found.pair().key();
                throw new AssertionError(
                        "%s (%s): %s %s %s; written %s, found %s; the db ended at %d of %d"
                                .formatted(
                                        fault,
                                        damage,
                                        key,
                                        brief(found.pair()),
                                        found.marks(),
                                        history.of(key).values().stream()
                                                .map(SalvagePromises::brief)
                                                .toList(),
                                        writes.stream()
                                                .map(Found::pair)
                                                .filter(pair -> pair.key().equals(key))
                                                .map(SalvagePromises::brief)
                                                .toList(),
                                        savedRevision,
                                        history.revision()));
            }
        }
    }

    private static boolean same(Pair one, Pair other) {
        return Arrays.equals(one.value(), other.value()) && one.key().equals(other.key());
    }

    private static String brief(Pair pair) {
        return "%d:v%d:%dB".formatted(pair.revision(), pair.version(), pair.valueBytes());
    }
}

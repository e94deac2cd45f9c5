package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.etcd.access.reader.MemberIdentity;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.server.apply.LogReplay;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.Meta;
import io.jarnetes.etcd.storage.bbolt.Cursor;
import io.jarnetes.etcd.storage.bbolt.Db;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.bbolt.Tx;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.disk.FileLockedException;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.mvcc.kv.Revision;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalContents;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the folder of a stopped member says about its cluster. Only a few pages are read.
 *
 * @param revision that of its last write; 0 if there is none
 * @param writes hashes of its oldest and newest writes
 * @param restored whether its data began as a snapshot that its WAL can't replay to others
 * @param list the members in its database
 */
public record MemberData(
        String name,
        long clusterId,
        long memberId,
        long revision,
        Map<Revision, Integer> writes,
        boolean restored,
        MemberList list) {

    private static final int SAMPLE = 64;
    private static final Options READING =
            Options.DEFAULTS.withReadOnly(true).withLockTimeout(Duration.ofMillis(1));

    /** The first leader has term 2, so only a restore writes a .snap file of term 1. */
    private static final String RESTORE_SNAP = "0000000000000001-[0-9a-f]{16}\\.snap";

    /** An empty write at the end is the mark of {@code --bump-revision}. */
    private static final Integer BUMP = Arrays.hashCode(new byte[0]);

    public static boolean exists(Path folder) {
        try {
            return Wal.exists(Disk.real(), wal(folder));
        } catch (DiskException e) {
            // An unreadable folder may have data. Its member reports the error when it starts.
            return true;
        }
    }

    /** Whether a WAL or a database is left, which a new member would take for its own. */
    public static boolean hasFiles(Path folder) {
        // A member that was killed while it joined leaves a database that has applied nothing.
        if (exists(folder) || !Files.exists(database(folder))) {
            return exists(folder);
        }
        try (Db db = Db.open(Disk.real(), database(folder), READING)) {
            return db.view(tx -> tx.bucket(Bucket.META.diskNameBytes()) != null && index(tx) > 0);
        } catch (RuntimeException e) {
            return true;
        }
    }

    /** Whether a running member has the database that lies in this folder. */
    public static boolean isInUse(Path folder) {
        try (Db _ = Db.open(Disk.real(), database(folder), READING)) {
            return false;
        } catch (DiskException e) {
            return e instanceof FileLockedException;
        }
    }

    /** Empty if the data is missing, in use or damaged. Members report the last two themselves. */
    public static Optional<MemberData> read(Path folder) {
        return read(String.valueOf(folder.getFileName()), folder);
    }

    /** Like {@link #read(Path)}, for a folder that isn't named after its member. */
    public static Optional<MemberData> read(String name, Path folder) {
        if (!Files.exists(database(folder))) {
            return Optional.empty();
        }
        try (Db db = Db.open(Disk.real(), database(folder), READING)) {
            MemberIdentity ids = MemberIdentity.read(wal(folder));
            return Optional.of(db.view(tx -> read(name, folder, ids, tx)));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private static MemberData read(String name, Path folder, MemberIdentity ids, Tx tx) {
        Map<Revision, Integer> writes = new HashMap<>();
        Cursor keys = cursor(tx, Bucket.KEY);
        for (int i = 0; i < SAMPLE && (i == 0 ? keys.first() : keys.next()); i++) {
            writes.put(Revision.decode(keys.keyBytes()), Arrays.hashCode(keys.valueBytes()));
        }
        for (int i = 0; i < SAMPLE && (i == 0 ? keys.last() : keys.prev()); i++) {
            writes.put(Revision.decode(keys.keyBytes()), Arrays.hashCode(keys.valueBytes()));
        }
        boolean restored =
                Disk.real().list(folder.resolve("member/snap")).stream()
                        .anyMatch(file -> file.matches(RESTORE_SNAP));
        return new MemberData(
                name,
                ids.clusterId(),
                ids.memberId(),
                writes.keySet().stream().mapToLong(Revision::main).max().orElse(0),
                writes,
                restored,
                readList(ids, tx));
    }

    private static MemberList readList(MemberIdentity ids, Tx tx) {
        List<Member> members = new ArrayList<>();
        Cursor stored = cursor(tx, Bucket.MEMBERS);
        for (boolean on = stored.first(); on; on = stored.next()) {
            members.add(MemberJson.decode(stored.valueBytes()));
        }
        Set<Long> removed = new HashSet<>();
        Cursor gone = cursor(tx, Bucket.MEMBERS_REMOVED);
        for (boolean on = gone.first(); on; on = gone.next()) {
            removed.add(
                    Long.parseUnsignedLong(
                            new String(gone.keyBytes(), StandardCharsets.US_ASCII), 16));
        }
        return new MemberList(ids.clusterId(), index(tx), members, removed);
    }

    private static long index(Tx tx) {
        Cursor meta = cursor(tx, Bucket.META);
        byte[] key = Meta.key(Meta.CONSISTENT_INDEX);
        return meta.seek(key) && Arrays.equals(meta.keyBytes(), key)
                ? Meta.number(meta.valueBytes())
                : 0;
    }

    /** The member list with the highest applied index. */
    public static MemberList newestList(List<MemberData> all) {
        return all.stream()
                .map(MemberData::list)
                .max(Comparator.comparingLong(MemberList::index))
                .orElse(MemberList.NONE);
    }

    private static Cursor cursor(Tx tx, Bucket bucket) {
        return Optional.ofNullable(tx.bucket(bucket.diskNameBytes())).orElseThrow().cursor();
    }

    /** A restore leaves one applied entry for each member, and any run adds more. */
    public boolean justRestored() {
        return restored && hasNotRun();
    }

    private boolean hasNotRun() {
        return !list.isEmpty() && list.index() <= list.members().size();
    }

    /** Whether only the database of a restore was copied into its folder. */
    public boolean hasForeignWal(Path folder) {
        if (!hasNotRun()) {
            return false;
        }
        try (Backend database = SnapshotReader.database(database(folder))) {
            return LogReplay.isForeign(wal(folder), database);
        } catch (DiskException e) {
            // The member reports damage itself, or repairs it.
            return false;
        }
    }

    /** Whether both its database and the WAL in its folder are known to end before this entry. */
    public boolean endsBefore(long index, Path folder) {
        if (list.index() >= index) {
            return false;
        }
        try {
            WalContents log = Wal.readAfter(Disk.real(), wal(folder), list.index());
            return Math.max(list.index() + log.entries().size(), log.hardState().commit()) < index;
        } catch (DiskException e) {
            return false;
        }
    }

    /** Compares the history too, because clusters on the same ports have the same ID. */
    public boolean isSameClusterAs(MemberData other) {
        return clusterId == other.clusterId && sharesHistoryWith(other);
    }

    /** Whether both have the same history, so that the one that is behind can catch up. */
    public boolean sharesHistoryWith(MemberData other) {
        if (writes.entrySet().stream()
                .anyMatch(write ->
                        !write.getValue()
                                .equals(
                                        other.writes.getOrDefault(
                                                write.getKey(), write.getValue())))) {
            return false;
        }
        if (justRestored() && other.justRestored()) {
            return revision == other.revision;
        }
        return justRestored()
                ? isBeginningOf(other)
                : !other.justRestored() || other.isBeginningOf(this);
    }

    /** A first start after a restore may have ended before this member did anything. */
    private boolean isBeginningOf(MemberData other) {
        return other.restored
                && other.revision >= revision
                && BUMP.equals(writes.get(new Revision(revision, 0)));
    }

    public static Path wal(Path folder) {
        return folder.resolve("member/wal");
    }

    public static Path database(Path folder) {
        return folder.resolve("member/snap/db");
    }
}

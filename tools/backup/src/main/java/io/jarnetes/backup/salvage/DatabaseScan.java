package io.jarnetes.backup.salvage;

import io.jarnetes.backup.salvage.Provenance.Doubt;
import io.jarnetes.backup.salvage.Provenance.Origin;
import io.jarnetes.backup.salvage.Rows.Mark;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.etcd.storage.alarm.AlarmCodec;
import io.jarnetes.etcd.storage.alarm.AlarmStore;
import io.jarnetes.etcd.storage.backend.BadPairException;
import io.jarnetes.etcd.storage.backend.Bucket;
import io.jarnetes.etcd.storage.backend.Meta;
import io.jarnetes.etcd.storage.bbolt.PageSalvage;
import io.jarnetes.etcd.storage.bbolt.PageSalvage.Item;
import io.jarnetes.etcd.storage.bbolt.PageSalvage.Leaf;
import io.jarnetes.etcd.storage.lease.LeaseBucket;
import io.jarnetes.etcd.storage.mvcc.kv.Revision;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Alarm;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Adds the writes in a db file to the rows: those in its tree, then those in all other pages. */
final class DatabaseScan {
    private final Database db = new Database();
    private final Path path;
    private final PageSalvage file;
    private final long fileBytes;
    private final Rows rows;
    private final Progress progress;
    private Map<String, Item> buckets = new HashMap<>();

    /** Whether the root page was found by a search, so that it may be an old one. */
    private boolean searched;

    /** The revision at which the current stretch of lost pages began; -1 outside of one. */
    private long lostSince = -1;

    private long readBytes;

    DatabaseScan(Path path, MemorySegment bytes, Rows rows, Progress progress) {
        this.path = path;
        this.file = new PageSalvage(path, bytes);
        this.fileBytes = bytes.byteSize();
        this.rows = rows;
        this.progress = progress;
    }

    Database read(boolean checksumWrong, List<String> notes) {
        // Pages fill whole sectors, so 32 more bytes are a snapshot's SHA-256.
        db.verified = !checksumWrong && fileBytes % 512 == 32 && file.missingPages() == 0;
        progress.begin("Reading the tree of " + path);
        readTree();
        db.newest = !searched && file.lostMetaPages() == 0;
        progress.begin("Searching the other pages of " + path);
        long newestLoose = readLoosePages();
        if (searched && (!db.whole() || newestLoose > db.revision)) {
            db.lost.add(0, Ranges.END);
            db.appliedIndex = 0;
        }
        long missing = Math.min(file.missingPages(), Integer.MAX_VALUE);
        db.pages = file.pages() + missing;
        long unreadable = Math.max(db.unreadablePages, missing) + file.lostMetaPages();
        db.unreadablePages = Math.min(db.pages, unreadable);
        db.size = new StoreReader.Size(file.bytes(), Math.min(file.bytes(), file.bytesInUse()));
        if (checksumWrong) {
            notes.add(
                    "The checksum is wrong. Pages have no checksums of their own, so changed"
                            + " bytes inside a value can go unnoticed.");
        }
        if (missing > 0) {
            notes.add("The database is cut short: its end is missing.");
        }
        if (!db.newest) {
            notes.add("A meta or root page is lost, so the database may lack its last writes.");
        }
        return db;
    }

    private void readTree() {
        boolean[] rootWhole = {true};
        file.walkRoot(leaf -> {
            Map<String, Item> found = buckets(leaf);
            buckets.putAll(found);
            rootWhole[0] &= count(leaf.whole() && !found.isEmpty());
            return !found.isEmpty();
        });
        if (!buckets.containsKey(Bucket.KEY.diskName())) {
            searchRoot();
        }
        boolean metaKnown = readSmall(Bucket.META, this::meta);
        db.appliedIndex = metaKnown ? db.appliedIndex : 0;
        boolean leasesKnown = readSmall(Bucket.LEASE, this::lease);
        db.settingsKnown =
                leasesKnown
                        && rootWhole[0]
                        && readSmall(Bucket.ALARM, this::alarm)
                        && (!buckets.containsKey(Bucket.AUTH.diskName())
                                || readSmall(Bucket.AUTH, this::auth));
        Item keys = buckets.get(Bucket.KEY.diskName());
        db.firstRow = rows.end();
        if (keys != null) {
            if (metaKnown) {
                db.lost.remove(0, Ranges.END);
            }
            file.walk(keys, searched, this::treeLeaf);
            endLoss(Ranges.END);
        }
        db.endRow = rows.end();
        db.revision = Math.max(db.revision, db.compacted);
    }

    private boolean count(boolean readable) {
        db.unreadablePages += readable ? 0 : 1;
        return readable;
    }

    private static Map<String, Item> buckets(Leaf leaf) {
        Map<String, Item> found = new HashMap<>();
        for (Item item : leaf.items()) {
            if (item.bucket() && item.key().byteSize() < 32) {
                found.put(Slices.text(item.key()), item);
            }
        }
        return found;
    }

    /** Searches all pages for the root with the highest applied index. */
    private void searchRoot() {
        searched = true;
        long best = -1;
        for (long id = 0; id <= file.pages(); id++) {
            progress.reached(id, file.pages());
            Map<String, Item> found = buckets(file.loose(id));
            Item meta = found.get(Bucket.META.diskName());
            if (meta != null && found.containsKey(Bucket.KEY.diskName())) {
                if (readAll(file.inline(meta), this::meta) && db.appliedIndex > best) {
                    best = db.appliedIndex;
                    buckets = found;
                }
                db.appliedIndex = 0;
                db.compacted = 0;
            }
        }
    }

    /** Returns whether the whole bucket could be read. */
    private boolean readSmall(Bucket name, Consumer<Item> taker) {
        Item bucket = buckets.get(name.diskName());
        boolean[] whole = {bucket != null};
        if (bucket != null) {
            file.walk(
                    bucket,
                    searched,
                    leaf -> {
                        whole[0] &=
                                count(KeyLeaf.of(leaf).writes().isEmpty() && readAll(leaf, taker));
                        return whole[0];
                    });
        }
        return whole[0];
    }

    private static boolean readAll(Leaf leaf, Consumer<Item> taker) {
        try {
            for (Item item : leaf.items()) {
                if (item.key().byteSize() + item.value().byteSize() > 1 << 20) {
                    return false;
                }
                taker.accept(item);
            }
            return leaf.whole();
        } catch (BadPairException _) {
            return false;
        }
    }

    /** Refuses a garbled name, because its setting would otherwise seem to be unset. */
    private static String name(Item item) {
        String name = Slices.text(item.key());
        if (!name.chars().allMatch(c -> c > ' ' && c <= '~')) {
            throw new BadPairException("isn't a name");
        }
        return name;
    }

    private void meta(Item item) {
        byte[] value = Slices.bytes(item.value());
        switch (name(item)) {
            case Meta.CONSISTENT_INDEX -> db.appliedIndex = KeyLeaf.plausible(Meta.number(value));
            case Meta.TERM -> db.appliedTerm = Meta.number(value);
            case Meta.SCHEDULED_COMPACT_REV, Meta.FINISHED_COMPACT_REV -> {
                long revision = KeyLeaf.plausible(Revision.decode(value).main());
                db.compacted = Math.max(db.compacted, revision);
            }
            default -> {}
        }
    }

    private void lease(Item item) {
        long id = Meta.number(Slices.bytes(item.key()));
        db.leases.put(id, LeaseBucket.ttlSeconds(Slices.bytes(item.value())));
    }

    private void alarm(Item item) {
        AlarmStore.Alarm alarm = AlarmCodec.decode(Slices.bytes(item.key()));
        boolean corrupt = alarm.type() == AlarmStore.AlarmType.CORRUPT;
        db.alarms.add(new Alarm(true, alarm.memberId(), corrupt));
    }

    private void auth(Item item) {
        if (name(item).equals("authEnabled")) {
            db.authEnabled = !Slices.text(item.value()).equals("\0");
        }
    }

    private boolean treeLeaf(Leaf leaf) {
        KeyLeaf keys = KeyLeaf.of(leaf);
        if (!keys.whole() && lostSince < 0) {
            lostSince = db.revision;
        }
        boolean damaged = !keys.whole();
        for (KeyLeaf.Write write : keys.writes()) {
            if (keys.whole()) {
                endLoss(write.revision());
            }
            if (write.isBump() && write.revision() == db.compacted && db.whole()) {
                db.skipped.add(db.revision + 1, write.revision());
            }
            db.lost.add(Math.max(db.revision, db.compacted) + 1, write.revision() - 1);
            db.revision = Math.max(db.revision, write.revision());
            boolean suspect = write.suspect() && !db.verified;
            damaged |= suspect;
            add(write, Origin.TREE, suspect);
            readBytes += write.pair().bytes().byteSize();
        }
        progress.reached(readBytes, fileBytes);
        db.unreadablePages += damaged ? 1 : 0;
        return keys.whole();
    }

    /**
     * Ends a range of lost revisions. It includes the revisions just before and after the lost
     * pages, because one revision can span several pages.
     */
    private void endLoss(long revision) {
        if (lostSince >= 0) {
            db.lost.add(lostSince, revision);
            lostSince = -1;
        }
    }

    /** Reads the leaves outside the tree, and returns their newest revision. */
    private long readLoosePages() {
        long newest = 0;
        for (long id = 0; id <= file.pages(); id++) {
            progress.reached(id, file.pages());
            Leaf leaf = file.loose(id);
            Item inline = buckets(leaf).get(Bucket.KEY.diskName());
            boolean suspect = false;
            for (KeyLeaf.Write write :
                    KeyLeaf.of(inline == null ? leaf : file.inline(inline)).writes()) {
                long revision = write.revision();
                boolean free = revision <= db.revision && !db.lost.overlaps(revision, revision);
                // Damage may have wiped out the header that shows the reuse of the next pages.
                suspect |= write.suspect();
                add(write, free ? Origin.FREE_PAGE : Origin.UNREACHABLE_PAGE, suspect);
                newest = Math.max(newest, revision);
            }
        }
        return newest;
    }

    private void add(KeyLeaf.Write write, Origin origin, boolean suspect) {
        if (!write.isBump()) {
            int row = rows.addStored(write.pair(), origin, write.revision());
            rows.mark(row, Mark.DELETION, write.deletion());
            rows.setDoubt(row, suspect && !write.deletion() ? Doubt.DAMAGED : null);
        }
    }
}

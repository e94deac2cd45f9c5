package io.jarnetes.etcd.storage.bbolt;

import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.DiskFile;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Walks every page of the newest version and reports violations of this package's invariants. */
final class Checker {
    private static final int MOST_PROBLEMS = 100;

    private final DiskFile file;
    private final Pages pages;
    private final Meta meta;
    private final BitSet reached = new BitSet();
    private final List<String> problems = new ArrayList<>();

    Checker(DiskFile file, Pages pages, Meta meta) {
        this.file = file;
        this.pages = pages;
        this.meta = meta;
    }

    /**
     * @param free the pages that the Db considers free; null for a file opened read-only, whose
     *     stored freelist is used if it has one
     */
    List<String> run(@Nullable BitSet free) {
        guarded("meta pages", this::checkMeta);
        guarded("the tree", () -> tree(meta.root(), 0, null, null));
        BitSet listed = free == null ? null : (BitSet) free.clone();
        if (meta.freelist() != Format.NO_FREELIST) {
            Page page = pages.page(meta.freelist(), meta.highWater());
            mark(page, "the freelist");
            BitSet inFile = Commit.FreelistPage.decode(page, meta.highWater());
            if (listed == null) {
                listed = inFile;
            } else if (!listed.equals(inFile)) {
                report("the freelist in the file differs from the one in memory");
            }
        }
        if (listed != null) {
            compare(listed);
        }
        return List.copyOf(problems);
    }

    private void checkMeta() {
        Meta newest = DbFile.newestMeta(file);
        if (!newest.equals(meta)) {
            report(
                    "the newest meta page is that of transaction "
                            + newest.txid()
                            + ", but "
                            + meta.txid()
                            + " is in use");
        }
    }

    private void compare(BitSet free) {
        for (int id = (int) Format.FIRST_PAGE; id < meta.highWater(); id++) {
            if (free.get(id) && reached.get(id)) {
                report("page " + id + " is in use, but also in the freelist");
            } else if (!free.get(id) && !reached.get(id)) {
                report("page " + id + " is neither in use nor in the freelist");
            }
        }
        if (free.length() > meta.highWater()) {
            report(
                    "the freelist contains page "
                            + (free.length() - 1)
                            + ", but the file has only "
                            + meta.highWater()
                            + " pages");
        }
    }

    private void mark(Page page, String what) {
        for (long id = page.id(); id < page.id() + page.pages(); id++) {
            if (reached.get((int) id)) {
                report("page " + id + " is referenced twice, the second time by " + what);
            }
            reached.set((int) id);
        }
    }

    private void tree(long id, int depth, byte @Nullable [] least, byte @Nullable [] limit) {
        if (id >= 0 && id < meta.highWater() && reached.get((int) id)) {
            report("page " + id + " is referenced twice");
            return;
        }
        if (depth > Format.DEEPEST_TREE) {
            report("page " + id + " is too deep in its tree");
            return;
        }
        guarded(
                "page " + id,
                () -> {
                    Page page = pages.treePage(id, meta.highWater());
                    mark(page, "a tree");
                    elements(page, "page " + id, depth, least, limit);
                });
    }

    private void elements(
            Page page, String name, int depth, byte @Nullable [] least, byte @Nullable [] limit) {
        byte[] before = null;
        for (int i = 0; i < page.count(); i++) {
            byte[] key = page.keyBytes(i);
            order(name, i, key, before, least, limit);
            before = key;
            if (!page.leaf()) {
                byte[] next = i + 1 < page.count() ? page.keyBytes(i + 1) : limit;
                tree(page.childId(i), depth + 1, key, next);
            } else if (page.isBucket(i)) {
                bucket(page, i, name, depth);
            } else {
                page.valueAt(i);
            }
        }
    }

    private void bucket(Page page, int i, String name, int depth) {
        MemorySegment value = page.value(i);
        if (value.byteSize() < Format.BUCKET_HEADER_BYTES) {
            report(name + ": bucket " + i + " has only " + value.byteSize() + " bytes");
            return;
        }
        long root = value.get(Format.U64, 0);
        if (root != 0) {
            tree(root, depth + 1, null, null);
        } else if (depth > Format.DEEPEST_TREE) {
            report(name + ": bucket " + i + " is nested too deeply");
        } else {
            elements(page.inlinePage(i), name + ", inline bucket " + i, depth + 1, null, null);
        }
    }

    private void order(
            String name,
            int i,
            byte[] key,
            byte @Nullable [] before,
            byte @Nullable [] least,
            byte @Nullable [] limit) {
        if (before != null && Arrays.compareUnsigned(before, key) >= 0) {
            report(name + ": key " + i + " " + hex(key) + " isn't greater than the key before it");
        }
        if (least != null && Arrays.compareUnsigned(key, least) < 0) {
            report(
                    name
                            + ": key "
                            + i
                            + " "
                            + hex(key)
                            + " is less than its parent's key "
                            + hex(least));
        }
        if (limit != null && Arrays.compareUnsigned(key, limit) >= 0) {
            report(
                    name
                            + ": key "
                            + i
                            + " "
                            + hex(key)
                            + " isn't less than "
                            + hex(limit)
                            + ", where the next page begins");
        }
    }

    private void guarded(String what, Runnable check) {
        try {
            check.run();
        } catch (CorruptFileException e) {
            report(String.valueOf(e.getMessage()));
        } catch (IndexOutOfBoundsException e) {
            report(what + " refers to bytes outside of its page");
        }
    }

    private void report(String problem) {
        if (problems.size() < MOST_PROBLEMS) {
            problems.add(problem);
        }
    }

    private static String hex(byte[] key) {
        return HexFormat.of().formatHex(key, 0, Math.min(key.length, 32));
    }
}

package io.jarnetes.etcd.storage.bbolt;

import io.jarnetes.etcd.storage.disk.CorruptFileException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the leaves of a file that may be damaged anywhere: first those that a tree reaches, then
 * the loose ones, which are free or cut off from their tree. Not thread-safe.
 */
public final class PageSalvage {
    private static final int SECTOR_BYTES = 512;
    private static final int LARGEST_PAGE_BYTES = 64 << 10;
    private static final Leaf LOST = new Leaf(List.of(), false);

    /**
     * An element of a leaf, as slices of the file.
     *
     * @param suspect whether a part of it looks overwritten
     */
    public record Item(MemorySegment key, MemorySegment value, boolean bucket, boolean suspect) {}

    /** The readable elements of a leaf. A lost subtree is an empty leaf that isn't whole. */
    public record Leaf(List<Item> items, boolean whole) {}

    private final Path path;
    private final MemorySegment file;
    private final MemorySegment zeros = MemorySegment.ofArray(new byte[SECTOR_BYTES]);
    private final int pageSize;
    private final List<Meta> metas = new ArrayList<>();
    private final BitSet visited = new BitSet();
    private final BitSet claimed = new BitSet();

    /** Keeps the walks linear, even if all pages claim to overflow to the file's end. */
    private long budgetBytes;

    public PageSalvage(Path path, MemorySegment file) {
        this.path = path;
        this.file = file;
        this.budgetBytes = 16 * file.byteSize();
        this.pageSize = findPageSize();
        for (long id = 0; id < Math.min(Format.FIRST_PAGE, pages()); id++) {
            if (Meta.read(file.asSlice(id * pageSize)) instanceof Meta.Good(Meta meta)) {
                metas.add(meta);
            }
        }
        metas.sort(Comparator.comparingLong(Meta::txid));
    }

    /**
     * A page begins with its own number, which fits its offset only with the right size. Without
     * meta pages, this chooses the size at which most pages fit.
     */
    private int findPageSize() {
        int stated = Meta.read(file) instanceof Meta.Good(Meta meta) ? meta.pageSize() : 0;
        if (stated >= SECTOR_BYTES && stated <= LARGEST_PAGE_BYTES) {
            return stated;
        }
        int best = 4096;
        long most = 0;
        for (int size = SECTOR_BYTES; size <= LARGEST_PAGE_BYTES; size *= 2) {
            long headers = 0;
            for (long id = 1; id * size < file.byteSize(); id++) {
                headers += kind(id, size) == 0 ? 0 : 1;
            }
            if (headers > most) {
                most = headers;
                best = size;
            }
        }
        return best;
    }

    /** The flags of the page that begins here; 0 if none does. */
    private int kind(long id, int size) {
        if (id < 1
                || id > (file.byteSize() - Format.PAGE_HEADER_BYTES) / size
                || file.get(Format.U64, id * size) != id) {
            return 0;
        }
        int flags = file.get(Format.U16, id * size + Format.FLAGS_AT);
        return switch (flags) {
            case Format.BRANCH, Format.LEAF, Format.META, Format.FREELIST -> flags;
            default -> 0;
        };
    }

    /** The number of whole pages in the file. */
    public long pages() {
        return file.byteSize() / pageSize;
    }

    /** The number of pages that were cut off the file's end, if a meta page tells. */
    public long missingPages() {
        return metas.isEmpty() ? 0 : Math.max(0, metas.getLast().highWater() - pages());
    }

    /** The size up to the high-water mark, as etcd reports it, but no more than is there. */
    public long bytes() {
        long used = metas.isEmpty() ? pages() : metas.getLast().highWater();
        return Math.clamp(used, 0, pages()) * pageSize;
    }

    public int lostMetaPages() {
        return 2 - metas.size();
    }

    /** The size of the pages that the walks have accepted. */
    public long bytesInUse() {
        return (claimed.cardinality() + Format.FIRST_PAGE) * pageSize;
    }

    /** Walks the root bucket of the newest readable meta page, like {@link #walk}. */
    public void walkRoot(Predicate<Leaf> taker) {
        if (!metas.isEmpty()) {
            new Walk(false, taker).page(metas.getLast().root(), new byte[0], null, 0);
        }
    }

    /**
     * Passes on the leaves of a bucket, in order.
     *
     * @param stale whether the bucket was found in a loose page, so that its pages may be free
     * @param taker returns false for a leaf that isn't what it expects, which then stays loose
     */
    public void walk(Item bucket, boolean stale, Predicate<Leaf> taker) {
        Walk walk = new Walk(stale, taker);
        MemorySegment value = bucket.value();
        long root = value.byteSize() < Long.BYTES ? 0 : value.get(Format.U64, 0);
        if (root == 0) {
            walk.offer(inline(bucket), 0, 0);
        } else {
            walk.page(root, new byte[0], null, 0);
        }
    }

    /** The leaf inside a small bucket's value; a lost one if there is none. */
    public Leaf inline(Item bucket) {
        try {
            long offset = bucket.value().address() - file.address();
            return leaf(Page.inline(path, offset, bucket.value()), bucket.suspect() ? 0 : -1);
        } catch (CorruptFileException _) {
            return LOST;
        }
    }

    /** The leaf that begins at this page; a lost one if none does, or if a walk has accepted it. */
    public Leaf loose(long id) {
        return claimed.get((int) id) || kind(id, pageSize) != Format.LEAF
                ? LOST
                : freeLeaf(page(id));
    }

    private Page page(long id) {
        long at = id * pageSize;
        long pages = Integer.toUnsignedLong(file.get(Format.U32, at + Format.OVERFLOW_AT)) + 1;
        return new Page(
                path, at, file.asSlice(at, Math.min(pages * pageSize, file.byteSize() - at)));
    }

    /**
     * The bytes of a page before its first reused overflow page. Every write begins with a header,
     * so the first reused page has one, however often the pages were reused. Values that reach it
     * are left out.
     */
    private long ownBytes(Page page) {
        long pages = 1;
        long size = page.bytes().byteSize();
        while (pages * pageSize < size && kind(page.id() + pages, pageSize) == 0) {
            pages++;
        }
        return Math.min(pages * pageSize, size);
    }

    private Leaf freeLeaf(Page page) {
        return leaf(new Page(path, page.offset(), page.bytes().asSlice(0, ownBytes(page))), -1);
    }

    /**
     * @param trustedBytes elements that end after this offset are suspect; -1 for no limit
     */
    private Leaf leaf(Page page, long trustedBytes) {
        List<Item> items = new ArrayList<>();
        long size = page.bytes().byteSize();
        long end = Format.PAGE_HEADER_BYTES + (long) page.count() * Format.ELEMENT_BYTES;
        boolean whole = end <= size;
        for (int i = 0; i < page.count() && end <= size; i++) {
            try {
                MemorySegment key = page.key(i);
                long from = page.valueAt(i) - key.byteSize();
                whole &= from == end;
                if (from >= end) {
                    end = page.valueAt(i) + page.valueSize(i);
                    boolean suspect =
                            (trustedBytes >= 0 && end > trustedBytes)
                                    || hasBlankSector(page.offset() + from, page.offset() + end)
                                    || (i == page.count() - 1 && !isPadded(page, end));
                    items.add(new Item(key, page.value(i), page.isBucket(i), suspect));
                }
            } catch (CorruptFileException _) {
                whole = false;
            }
        }
        return new Leaf(items, whole && (page.count() > 0 || isPadded(page, end)));
    }

    /** Zeros follow the last element, unless its last sector was overwritten. */
    private boolean isPadded(Page page, long end) {
        long padding = Math.min(-end & (SECTOR_BYTES - 1), page.bytes().byteSize() - end);
        return isBlank(page.offset() + end, padding);
    }

    private boolean hasBlankSector(long from, long to) {
        // Kubernetes' protobuf ends with 1a 00 22 00, and the last byte may be alone in its sector.
        long end = file.get(Format.U32, to - Integer.BYTES) == 0x0022001a ? to - 1 : to;
        for (long at = from - from % SECTOR_BYTES; at < end; at += SECTOR_BYTES) {
            if (isBlank(at, Math.min(SECTOR_BYTES, file.byteSize() - at))) {
                return true;
            }
        }
        return false;
    }

    private boolean isBlank(long at, long bytes) {
        return bytes == 0
                || (file.get(ValueLayout.JAVA_BYTE, at) == 0
                        && MemorySegment.mismatch(file, at, at + bytes, zeros, 0, bytes) < 0);
    }

    private final class Walk {
        private final boolean stale;
        private final Predicate<Leaf> taker;

        Walk(boolean stale, Predicate<Leaf> taker) {
            this.stale = stale;
            this.taker = taker;
        }

        void page(long id, byte[] from, byte @Nullable [] to, int depth) {
            if (kind(id, pageSize) == 0
                    || visited.get((int) id)
                    || depth > Format.DEEPEST_TREE
                    || budgetBytes < 0) {
                offer(LOST, 0, 0);
                return;
            }
            try {
                Page page = PageSalvage.this.page(id).requireTreePage();
                int last = page.count() - 1;
                // In a copy of a file that was being written, a page may have a new owner.
                if (last < 0
                        ? depth > 0
                        : page.compare(0, from) < 0
                                || (to != null && page.compare(last, to) >= 0)) {
                    throw page.corrupt(0, "its keys don't fit its parent's");
                }
                visited.set((int) id);
                budgetBytes -= page.bytes().byteSize();
                if (page.leaf()) {
                    Leaf leaf = stale ? freeLeaf(page) : leaf(page, ownBytes(page));
                    boolean filled = leaf.whole() && last >= 0;
                    offer(leaf, id, filled ? page.valueAt(last) + page.valueSize(last) : 0);
                } else {
                    branch(page, to, depth);
                }
            } catch (CorruptFileException _) {
                offer(LOST, 0, 0);
            }
        }

        private void branch(Page page, byte @Nullable [] to, int depth) {
            long table = Format.PAGE_HEADER_BYTES + (long) page.count() * Format.ELEMENT_BYTES;
            if (page.key(0).address() - page.bytes().address() != table) {
                throw page.corrupt(0, "its count of keys is wrong");
            }
            claimed.set((int) page.id());
            for (int i = 0; i < page.count(); i++) {
                byte[] next = i + 1 < page.count() ? bound(page, i + 1) : to;
                page(page.childId(i), bound(page, i), next, depth + 1);
            }
        }

        private static byte[] bound(Page page, int i) {
            if (page.key(i).byteSize() > Format.LARGEST_KEY_BYTES) {
                throw page.corrupt(0, "key " + i + " is too long");
            }
            return page.keyBytes(i);
        }

        void offer(Leaf leaf, long id, long bytes) {
            if (taker.test(leaf)) {
                claimed.set((int) id, (int) (id + Math.ceilDiv(bytes, pageSize)));
            }
        }
    }
}

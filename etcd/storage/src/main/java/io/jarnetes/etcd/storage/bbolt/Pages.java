package io.jarnetes.etcd.storage.bbolt;

import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.DiskFile;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The pages of a file, mapped for reading in chunks that stay mapped until the file is closed. Only
 * existing bytes are mapped: when the file grows, the last chunk is mapped again, and its shorter
 * mapping stays for those who still read it.
 *
 * <p>Threads: any thread may read; only the writer grows the file.
 */
final class Pages {
    private static final long FREELIST_SPARE_PAGES = 64;

    /** The system maps this much around each page that is touched. */
    private static final int WINDOW_BYTES = 64 << 10;

    private static final long MOST_RESIDENT_BYTES = 16 << 20;

    /** Under load, this many commits take about two seconds. */
    private static final int COMMITS_BETWEEN_UNLOADS = 16;

    private final DiskFile file;
    private final int pageSize;
    private final long chunkBytes;
    private final boolean frugal;
    private volatile MemorySegment[] chunks = {};
    private volatile long mappedBytes;

    // Includes the shorter mappings that were replaced.
    private final List<MemorySegment> mappings = new ArrayList<>();
    private long commits;

    // Estimates, which threads may overwrite for each other.
    private long lastWindow;
    private long residentBytes;

    /**
     * @param frugal whether pages that were read are given back, so that a tool can go through a
     *     large file in little memory
     */
    Pages(DiskFile file, int pageSize, long chunkBytes, boolean frugal) {
        this.frugal = frugal;
        this.file = file;
        this.pageSize = pageSize;
        this.chunkBytes = chunkBytes;
        mapAll(file.size());
    }

    int pageSize() {
        return pageSize;
    }

    /** The size of the file, all of which is mapped. */
    long fileBytes() {
        return mappedBytes;
    }

    /** Grows the file and maps the new part. The caller has to sync. */
    void grow(long bytes) {
        file.truncate(bytes);
        mapAll(bytes);
    }

    private void mapAll(long bytes) {
        int needed = Math.toIntExact((bytes + chunkBytes - 1) / chunkBytes);
        int kept = chunks.length;
        if (kept > 0 && chunks[kept - 1].byteSize() < chunkBytes) {
            kept--;
        }
        MemorySegment[] next = Arrays.copyOf(chunks, Math.max(needed, kept));
        for (int i = kept; i < needed; i++) {
            long from = i * chunkBytes;
            next[i] = file.map(from, Math.min(chunkBytes, bytes - from));
            mappings.add(next[i]);
        }
        chunks = next;
        mappedBytes = bytes;
    }

    /**
     * A tree page of a version whose pages all lie below {@code highWater}.
     *
     * @throws CorruptFileException if there is no tree page at this place
     */
    Page treePage(long id, long highWater) {
        return page(id, highWater).requireTreePage();
    }

    /** A page of any kind, with its overflow, checked against its header. */
    Page page(long id, long highWater) {
        long offset = id * pageSize;
        if (id < Format.FIRST_PAGE || id >= highWater) {
            throw corrupt(
                    Math.max(0, offset),
                    "page " + id + " is referenced, but there are only " + highWater + " pages");
        }
        MemorySegment header = bytes(offset, pageSize);
        long overflow = Integer.toUnsignedLong(header.get(Format.U32, Format.OVERFLOW_AT));
        if (header.get(Format.U64, 0) != id) {
            throw corrupt(
                    offset,
                    "page "
                            + id
                            + " says that it is page "
                            + Long.toUnsignedString(header.get(Format.U64, 0)));
        }
        if (overflow >= highWater - id) {
            throw corrupt(offset, "page " + id + " overflows by " + overflow + " pages");
        }
        if (overflow == 0) {
            return new Page(file.path(), offset, header);
        }
        long size = (overflow + 1) * pageSize;
        if (crossesChunk(offset, size)) {
            requireNeeded(id, header, overflow);
        }
        return new Page(file.path(), offset, bytes(offset, size));
    }

    private boolean crossesChunk(long offset, long size) {
        return offset / chunkBytes != (offset + size - 1) / chunkBytes;
    }

    /**
     * Checks that a page's contents really need its overflow pages, before these are copied.
     * Otherwise a damaged number could allocate memory for the rest of the file.
     */
    private void requireNeeded(long id, MemorySegment header, long overflow) {
        long offset = id * pageSize;
        int flags = Short.toUnsignedInt(header.get(Format.U16, Format.FLAGS_AT));
        long count = Short.toUnsignedInt(header.get(Format.U16, Format.COUNT_AT));
        long needed;
        if (flags == Format.FREELIST) {
            if (count == Format.COUNT_IN_BODY) {
                count = header.get(Format.U64, Format.PAGE_HEADER_BYTES);
            }
            // Upstream reserves a few more pages than needed, for pages that are freed while the
            // list is written.
            needed = (count / (pageSize / Long.BYTES) + FREELIST_SPARE_PAGES) * pageSize;
        } else {
            long element = Format.PAGE_HEADER_BYTES + (count - 1) * Format.ELEMENT_BYTES;
            MemorySegment last = bytes(offset + Math.max(0, element), Format.ELEMENT_BYTES);
            boolean leaf = flags == Format.LEAF;
            needed =
                    element
                            + number(last, leaf ? 4 : 0)
                            + number(last, leaf ? 8 : 4)
                            + (leaf ? number(last, 12) : 0);
        }
        if (needed < overflow * pageSize || overflow >= Integer.MAX_VALUE / pageSize) {
            throw corrupt(
                    offset,
                    "page "
                            + id
                            + " overflows by "
                            + overflow
                            + " pages, but its "
                            + count
                            + " elements need "
                            + needed
                            + " bytes");
        }
    }

    private static long number(MemorySegment element, long at) {
        return Integer.toUnsignedLong(element.get(Format.U32, at));
    }

    /** Returns bytes of the file; copies them only if they span more than one chunk. */
    MemorySegment bytes(long offset, long size) {
        if (offset + size > mappedBytes) {
            throw corrupt(mappedBytes, "the file ends before byte " + (offset + size));
        }
        MemorySegment[] now = chunks;
        if (frugal) {
            touch(offset, size);
        }
        int first = (int) (offset / chunkBytes);
        long within = offset - first * chunkBytes;
        if (within + size <= chunkBytes) {
            return now[first].asSlice(within, size);
        }
        MemorySegment whole = MemorySegment.ofArray(new byte[Math.toIntExact(size)]);
        long done = 0;
        for (int i = first; done < size; i++) {
            long part = Math.min(chunkBytes - within, size - done);
            MemorySegment.copy(now[i], within, whole, done, part);
            done += part;
            within = 0;
        }
        return whole;
    }

    /**
     * Called by the writer after each commit. Nearly every page is read soon after it was written,
     * and seldom again, but would count as the process's memory until the file is closed. With
     * unloading, under 100 MiB of a file of 4.5 GB stay resident.
     */
    void committed() {
        if (chunks.length > 1 && ++commits % COMMITS_BETWEEN_UNLOADS == 0) {
            unload();
        }
    }

    private void touch(long offset, long size) {
        long last = (offset + size - 1) / WINDOW_BYTES;
        if (last != lastWindow) {
            lastWindow = last;
            residentBytes += Math.max(size, WINDOW_BYTES);
        }
        if (residentBytes > MOST_RESIDENT_BYTES) {
            residentBytes = 0;
            unload();
        }
    }

    /** Unloaded pages stay in the system's cache, and come back when they are read. */
    private void unload() {
        try {
            mappings.stream().filter(MemorySegment::isMapped).forEach(MemorySegment::unload);
        } catch (UncheckedIOException _) {
            // This is only advice, which the system refuses for locked memory.
        }
    }

    private CorruptFileException corrupt(long offset, String found) {
        return new CorruptFileException(file.path(), offset, found, Page.ADVICE);
    }
}

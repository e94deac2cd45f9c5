package io.jarnetes.etcd.storage.wal;

import io.jarnetes.etcd.storage.disk.DiskFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Searches the rest of a segment for records, after a place that can't be read. They show that the
 * place was damaged after it was written, and must not be cut off as the log's torn end.
 *
 * <p>The chain of CRCs is broken by then, so a record is recognised by its form: a frame whose size
 * is exactly the one that the record's own fields give.
 */
final class LaterRecords {
    private static final int WINDOW_BYTES = 1 << 20;
    private static final int START_BYTES = Frame.HEADER_BYTES + RecordReader.MOST_BYTES_OF_A_START;

    private final DiskFile file;
    private final long size;
    private final ByteBuffer window;
    private long windowAt;
    private long offset;
    private long foundAt;
    private long foundBytes;

    LaterRecords(DiskFile file, long from) {
        this.file = file;
        this.size = file.size();
        this.window =
                ByteBuffer.allocate((int) Math.min(size, WINDOW_BYTES))
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .limit(0);
        this.offset = from;
    }

    /** Whether there is any record from this offset on, which must be a multiple of 8. */
    static boolean exist(DiskFile file, long from) {
        return new LaterRecords(file, from).nextType() != null;
    }

    /**
     * Whether records of a later batch follow a place with a sector of zeros. Records of the same
     * batch may, because a disk writes its sectors in any order. But a batch is synced before any
     * part of the next one is written.
     *
     * @param brokenType the type of the record at that place; 0 if it can't be read
     */
    static boolean haveAnotherBatch(DiskFile file, long from, int brokenType) {
        LaterRecords later = new LaterRecords(file, from);
        boolean entries = brokenType == Frame.ENTRY;
        boolean synced = false;
        for (Integer type = later.nextType(); type != null; type = later.nextType()) {
            if (synced) {
                return true;
            }
            // Entries are synced together with the hard state that follows them. A hard state
            // without entries may be written without a sync. A snapshot's record has its own sync.
            entries |= type == Frame.ENTRY;
            synced = type == Frame.SNAPSHOT || (entries && type == Frame.STATE);
        }
        return false;
    }

    /** Moves past the next record and returns its type; null if there is none. */
    @Nullable Integer nextType() {
        for (; size - offset > Frame.HEADER_BYTES; offset += Frame.HEADER_BYTES) {
            int at = fill();
            long header = window.getLong(at);
            long recordBytes = Frame.recordBytes(header);
            long room = size - offset - Frame.HEADER_BYTES;
            if (recordBytes < 2 || recordBytes > room || !Frame.wellFormed(header)) {
                continue;
            }
            int length = (int) Math.min(recordBytes, RecordReader.MOST_BYTES_OF_A_START);
            ByteBuffer start = window.slice(at + Frame.HEADER_BYTES, length);
            // Every writer puts the type first.
            int type = start.get(0) == 1 << 3 ? start.get(1) : 0;
            if (type >= Frame.METADATA
                    && type <= Frame.SNAPSHOT
                    && RecordReader.sizeFromFields(start) == recordBytes) {
                foundAt = offset;
                foundBytes = recordBytes;
                offset += Frame.HEADER_BYTES + recordBytes + Frame.padding(recordBytes);
                return type;
            }
        }
        return null;
    }

    /** The offset of the frame that {@link #nextType} found. */
    long foundAt() {
        return foundAt;
    }

    /** The size of the record in that frame. */
    long foundBytes() {
        return foundBytes;
    }

    /** Makes sure that the window has the start of a record at the offset; returns its place. */
    private int fill() {
        if (Math.min(offset + START_BYTES, size) > windowAt + window.limit()) {
            windowAt = offset;
            file.read(window.clear(), offset);
            window.flip();
        }
        return (int) (offset - windowAt);
    }
}

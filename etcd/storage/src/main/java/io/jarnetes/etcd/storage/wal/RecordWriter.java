package io.jarnetes.etcd.storage.wal;

import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.disk.DiskFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Collects the frames of a batch and writes them with one call. */
final class RecordWriter {
    private static final int FIRST_BUFFER_BYTES = 64 << 10;
    private static final int KEPT_BUFFER_BYTES = 8 << 20;
    // The largest size of a record's type, CRC and data header.
    private static final int MOST_RECORD_OVERHEAD = 2 + 6 + 6;

    private static final int LARGE_BATCH_BYTES = 32 << 10;
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(256 << 10).asReadOnlyBuffer();

    private final Crc32cChain crc = new Crc32cChain();
    private ByteBuffer buffer = newBuffer(FIRST_BUFFER_BYTES);
    private DiskFile file;
    private long offset;
    // The file was written up to here, including the zeros, so its blocks no longer count as merely
    // reserved.
    private long zeroedTo;

    /** Continues at {@code offset} of a file, after records whose CRC is {@code seed}. */
    RecordWriter(DiskFile file, long offset, int seed) {
        this.file = file;
        this.offset = offset;
        this.zeroedTo = offset;
        crc.seed(seed);
    }

    /** Continues at the beginning of another file, with the same running CRC. */
    void moveTo(DiskFile next) {
        file = next;
        offset = 0;
        zeroedTo = 0;
    }

    /** Continues in the same file, which was closed and opened again. */
    void reopened(DiskFile same) {
        file = same;
    }

    /** The offset of the next frame, after all frames in the buffer. */
    long end() {
        return offset + buffer.position();
    }

    void add(Entry entry) {
        int size = Codec.size(entry);
        begin(size);
        int data = buffer.position();
        Codec.put(buffer, entry);
        finish(Frame.ENTRY, data);
    }

    void add(HardState state) {
        int size = Codec.size(state);
        begin(size);
        int data = buffer.position();
        Codec.put(buffer, state);
        finish(Frame.STATE, data);
    }

    void add(int type, byte[] bytes) {
        begin(bytes.length);
        int data = buffer.position();
        buffer.put(bytes);
        finish(type, data);
    }

    /** Adds the record that tells a segment's reader the present value of the running CRC. */
    void addCrc() {
        begin(0);
        finish(Frame.CRC, buffer.position());
    }

    void flush(long fileBytes) {
        int count = buffer.position();
        if (count > 0) {
            file.write(buffer.flip(), offset);
            offset += count;
        }
        zeroAhead(count, fileBytes);
        if (buffer.capacity() > KEPT_BUFFER_BYTES) {
            buffer = newBuffer(FIRST_BUFFER_BYTES);
        }
        buffer.clear();
    }

    /**
     * Writes zeros after a small batch, so that the next batches overwrite blocks that were already
     * written. Syncing these takes half the time of a first write to a reserved block, which also
     * changes the file system's metadata. For large batches the zeros would cost more than they
     * save.
     */
    private void zeroAhead(int count, long fileBytes) {
        if (offset > zeroedTo && count < LARGE_BATCH_BYTES && offset < fileBytes) {
            int ahead = (int) Math.min(ZEROS.capacity(), fileBytes - offset);
            file.write(ZEROS.duplicate().limit(ahead), offset);
            zeroedTo = offset + ahead;
        }
    }

    /**
     * Leaves room before the data for the record's header. Its length depends on the CRC of the
     * data and is known only afterwards, so the data is written after the longest possible header
     * and then moved to its place.
     */
    private void begin(int dataBytes) {
        int most = Frame.HEADER_BYTES + MOST_RECORD_OVERHEAD + dataBytes + Frame.HEADER_BYTES;
        if (buffer.remaining() < most) {
            int capacity = Math.max(buffer.capacity() * 2, buffer.position() + most);
            buffer = newBuffer(capacity).put(buffer.flip());
        }
        buffer.position(buffer.position() + Frame.HEADER_BYTES + MOST_RECORD_OVERHEAD);
    }

    private void finish(int type, int dataAt) {
        int end = buffer.position();
        int dataBytes = end - dataAt;
        int start = dataAt - Frame.HEADER_BYTES - MOST_RECORD_OVERHEAD;
        ByteBuffer data = buffer.slice(dataAt, dataBytes);
        crc.update(data.duplicate());
        buffer.position(start + Frame.HEADER_BYTES);
        Proto.putField(buffer, 1, type);
        Proto.putField(buffer, 2, Integer.toUnsignedLong(crc.value()));
        if (type != Frame.CRC) {
            Proto.putBytesHeader(buffer, 3, dataBytes);
            int target = buffer.position();
            buffer.put(target, buffer, dataAt, dataBytes);
            buffer.position(target + dataBytes);
        }
        int recordBytes = buffer.position() - start - Frame.HEADER_BYTES;
        buffer.putLong(start, Frame.header(recordBytes));
        for (int i = Frame.padding(recordBytes); i > 0; i--) {
            buffer.put((byte) 0);
        }
    }

    private static ByteBuffer newBuffer(int capacity) {
        return ByteBuffer.allocateDirect(capacity).order(ByteOrder.LITTLE_ENDIAN);
    }
}

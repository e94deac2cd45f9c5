package io.jarnetes.etcd.storage.wal;

import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskFile;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads all intact records of a log that may be damaged anywhere. Each record's CRC continues the
 * one that is stored in the record before, so checking can go on after damage.
 */
public final class WalSalvage {
    /** Takes the records in the order in which they were written. */
    public interface Visitor {
        /**
         * @param request a slice of the segment; empty if the entry has no request
         */
        void entry(long index, long term, MemorySegment request);

        void cluster(long id);

        void committed(long index);

        void snapshot(long index, long term);

        /**
         * Records are missing here.
         *
         * @param bytes 0 if their size isn't known
         */
        void lost(long bytes);
    }

    private final Visitor visitor;
    private final Crc32cChain crc = new Crc32cChain();

    public WalSalvage(Visitor visitor) {
        this.visitor = visitor;
    }

    /** The segments in a directory, in order. */
    public static List<Path> segments(Disk disk, Path directory) {
        return SegmentName.list(disk, directory).stream()
                .map(name -> directory.resolve(name.fileName()))
                .toList();
    }

    /**
     * Reads the next segment.
     *
     * @param bytes the whole file
     * @param last whether no later segment was found
     */
    public void read(DiskFile file, MemorySegment bytes, boolean last) {
        LaterRecords records = new LaterRecords(file, 0);
        long end = 0;
        while (records.nextType() != null) {
            long at = records.foundAt();
            long size = records.foundBytes();
            if (at + Frame.HEADER_BYTES + size > Math.min(bytes.byteSize(), Integer.MAX_VALUE)) {
                break;
            }
            if (at > end) {
                visitor.lost(at - end);
            }
            end = at + Frame.HEADER_BYTES + size + Frame.padding(size);
            try {
                ByteBuffer record = bytes.asSlice(at + Frame.HEADER_BYTES, size).asByteBuffer();
                take(RecordReader.parse(record, at, end));
            } catch (Proto.MalformedException | IllegalArgumentException _) {
                visitor.lost(end - at);
            }
        }
        long stray = usedBytes(bytes.asSlice(Math.min(end, bytes.byteSize())));
        // A segment loses its reserved space only when the next one is begun.
        if (stray > 0 || end == 0 || (last && end >= bytes.byteSize())) {
            visitor.lost(stray);
        }
    }

    /** The size of the sectors that have more than the zeros of reserved space. */
    private static long usedBytes(MemorySegment rest) {
        MemorySegment zeros = MemorySegment.ofArray(new byte[Frame.SECTOR_BYTES]);
        long used = 0;
        for (long at = 0; at < rest.byteSize(); at += Frame.SECTOR_BYTES) {
            long size = Math.min(Frame.SECTOR_BYTES, rest.byteSize() - at);
            used += MemorySegment.mismatch(rest, at, at + size, zeros, 0, size) < 0 ? 0 : size;
        }
        return used;
    }

    private void take(Record record) {
        crc.update(record.data().duplicate());
        if (crc.value() != record.crc()) {
            crc.seed(record.crc());
            visitor.lost(record.type() == Frame.CRC ? 0 : record.end() - record.offset());
            return;
        }
        // The CRC doesn't cover the type, so each record must also look like one of its type.
        switch (record.type()) {
            case Frame.ENTRY -> {
                Entry entry = Codec.entry(record.data().duplicate(), Long.MAX_VALUE);
                require(entry.index() > 0 && !WalReader.isEmptyChange(entry));
                MemorySegment request =
                        entry.type() == EntryType.NORMAL
                                ? new Fields(record.data()).bytes(4)
                                : MemorySegment.NULL;
                visitor.entry(entry.index(), entry.term(), request);
            }
            case Frame.STATE -> {
                HardState state = Codec.hardState(record.data());
                require(state.term() > 0);
                visitor.committed(state.commit());
            }
            case Frame.SNAPSHOT -> {
                WalSnapshot snapshot = Codec.snapshot(record.data());
                visitor.snapshot(snapshot.index(), snapshot.term());
            }
            case Frame.METADATA -> visitor.cluster(new Fields(record.data()).number(2));
            default -> {}
        }
    }

    private static void require(boolean plausible) {
        if (!plausible) {
            throw new Proto.MalformedException("a record of another type");
        }
    }
}

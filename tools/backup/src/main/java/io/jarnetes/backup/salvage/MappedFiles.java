package io.jarnetes.backup.salvage;

import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.disk.DiskFile;
import io.jarnetes.etcd.storage.disk.OpenMode;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The source's files, mapped for reading, so that one number can stand for a place in any. */
final class MappedFiles implements AutoCloseable {
    /**
     * @param start the place of its first byte
     */
    record Mapped(DiskFile file, MemorySegment bytes, long start) {}

    private final List<Mapped> files = new ArrayList<>();
    private final NavigableMap<Long, Mapped> byAddress = new TreeMap<>();
    private long size;

    /**
     * @throws DiskException if it can't be read
     */
    Mapped map(Path path) {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new DiskException(path, "not a regular file");
        }
        DiskFile file = Disk.real().open(path, OpenMode.READ);
        try {
            Mapped mapped = new Mapped(file, file.map(0, file.size()), size);
            files.add(mapped);
            byAddress.put(mapped.bytes().address(), mapped);
            size += mapped.bytes().byteSize();
            return mapped;
        } catch (DiskException e) {
            file.close();
            throw e;
        }
    }

    long place(MemorySegment slice) {
        if (slice.byteSize() == 0) {
            return 0;
        }
        Mapped file = Objects.requireNonNull(byAddress.floorEntry(slice.address())).getValue();
        return file.start() + slice.address() - file.bytes().address();
    }

    MemorySegment slice(long place, long length) {
        Mapped file = files.get(Ids.first(1, files.size(), i -> files.get(i).start() > place) - 1);
        return file.bytes().asSlice(place - file.start(), length);
    }

    @Override
    public void close() {
        files.forEach(mapped -> mapped.file().close());
    }
}

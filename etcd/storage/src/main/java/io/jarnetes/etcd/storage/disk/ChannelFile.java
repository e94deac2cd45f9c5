package io.jarnetes.etcd.storage.disk;

import io.jarnetes.os.LockKind;
import io.jarnetes.os.SystemFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * A real file. Reads and writes go through Java's channel, operations that Java lacks through
 * system calls.
 */
final class ChannelFile implements DiskFile {
    private final Path path;
    private final FileChannel channel;
    private final Arena mappings = Arena.ofShared();
    private final boolean writable;
    private final SystemFile system;
    private boolean closed;

    ChannelFile(Path path, FileChannel channel, boolean writable, SystemFile system) {
        this.path = path;
        this.channel = channel;
        this.writable = writable;
        this.system = system;
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public long size() {
        try {
            return channel.size();
        } catch (IOException e) {
            throw failed("cannot read size", e);
        }
    }

    @Override
    public int read(ByteBuffer target, long position) {
        int total = 0;
        try {
            while (target.hasRemaining()) {
                int count = channel.read(target, position + total);
                if (count < 0) {
                    break;
                }
                total += count;
            }
            return total;
        } catch (IOException e) {
            throw failed("cannot read at offset " + (position + total), e);
        }
    }

    @Override
    public void write(ByteBuffer source, long position) {
        long at = position;
        try {
            while (source.hasRemaining()) {
                at += channel.write(source, at);
            }
        } catch (IOException e) {
            throw failed("cannot write at offset " + at, e);
        }
    }

    @Override
    public void truncate(long size) {
        try {
            if (size <= channel.size()) {
                channel.truncate(size);
            } else {
                system.extend(size);
            }
        } catch (IOException e) {
            throw failed("cannot set the size to " + size, e);
        }
    }

    @Override
    public void preallocate(long size) {
        try {
            if (!system.allocate(size) && size() < size) {
                truncate(size);
            }
        } catch (IOException e) {
            throw failed("cannot reserve " + size + " bytes", e);
        }
    }

    @Override
    public void sync() {
        try {
            channel.force(false);
        } catch (IOException e) {
            throw failed("cannot sync", e);
        }
    }

    @Override
    public MemorySegment map(long position, long size) {
        try {
            // Mapping bytes beyond the end of the file must fail here, because reading them would
            // crash the JVM with a SIGBUS.
            return channel.map(FileChannel.MapMode.READ_ONLY, position, size, mappings);
        } catch (IOException e) {
            throw failed("cannot map " + size + " bytes at offset " + position, e);
        }
    }

    @Override
    public boolean tryLock(LockKind kind) {
        if (!writable && kind == LockKind.OPEN_FILE_DESCRIPTION) {
            throw new DiskException(path, "a write lock needs a file opened for writing");
        }
        try {
            return system.tryLock(kind);
        } catch (IOException e) {
            throw new DiskException(path, Reasons.of(e), e);
        }
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        mappings.close();
        system.close();
        try {
            channel.close();
        } catch (IOException e) {
            throw failed("cannot close", e);
        }
    }

    private DiskException failed(String what, IOException cause) {
        return new DiskException(path, what + ": " + Reasons.of(cause), cause);
    }
}

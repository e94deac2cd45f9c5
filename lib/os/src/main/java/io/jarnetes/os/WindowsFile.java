package io.jarnetes.os;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;

/** A file on Windows, where Java's own locks belong to one open file. */
record WindowsFile(FileChannel channel) implements SystemFile {

    /** A lock also stops readers, so it covers one byte that no file has. */
    private static final long LOCKED_BYTE = Long.MAX_VALUE - 1;

    /** Unlike setting the size, a write is allowed while the file is mapped. */
    @Override
    public void extend(long size) throws IOException {
        channel.write(ByteBuffer.allocate(1), size - 1);
    }

    @Override
    public boolean allocate(long size) {
        return false;
    }

    @Override
    public boolean tryLock(LockKind kind) throws IOException {
        try {
            return channel.tryLock(LOCKED_BYTE, 1, kind == LockKind.FLOCK_SHARED) != null;
        } catch (OverlappingFileLockException e) {
            // The lock is held within this process.
            return false;
        }
    }

    /** Closing the channel releases the lock. */
    @Override
    public void close() {}
}

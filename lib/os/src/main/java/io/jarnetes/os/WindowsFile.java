package io.jarnetes.os;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;

/** A file on Windows, where Java's own locks belong to one open file. */
record WindowsFile(FileChannel channel) implements SystemFile {

    /**
     * A lock also stops readers, so it covers bytes that no file has. Java refuses overlapping
     * locks within a process, even shared ones, so each of those takes a byte of its own.
     */
    private static final int LOCK_BYTES = 64;

    private static final long FIRST_LOCK_BYTE = Long.MAX_VALUE - LOCK_BYTES;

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
        if (kind != LockKind.FLOCK_SHARED) {
            return tryLock(FIRST_LOCK_BYTE, LOCK_BYTES, false);
        }
        for (int i = 0; i < LOCK_BYTES; i++) {
            if (tryLock(FIRST_LOCK_BYTE + i, 1, true)) {
                return true;
            }
        }
        return false;
    }

    private boolean tryLock(long position, long size, boolean shared) throws IOException {
        try {
            return channel.tryLock(position, size, shared) != null;
        } catch (OverlappingFileLockException e) {
            // The lock is held within this process.
            return false;
        }
    }

    /** Closing the channel releases the lock. */
    @Override
    public void close() {}
}

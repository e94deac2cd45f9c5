package io.jarnetes.os;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A second descriptor of an open file, because Java doesn't tell its own. Unlike Java's locks, this
 * one's aren't lost when the process closes another descriptor of the same file.
 */
class UnixFile implements SystemFile {

    private static final int O_RDWR = 2;

    final int descriptor;

    UnixFile(Path path, boolean writable, int closeOnExec) throws IOException {
        this.descriptor = Libc.open(path, closeOnExec | (writable ? O_RDWR : 0));
    }

    @Override
    public void extend(long size) throws IOException {
        Libc.truncate(descriptor, size);
    }

    @Override
    public boolean allocate(long size) throws IOException {
        return false;
    }

    @Override
    public boolean tryLock(LockKind kind) throws IOException {
        return Libc.flock(descriptor, kind == LockKind.FLOCK_SHARED);
    }

    void releaseLocks() {
        Libc.releaseFlock(descriptor);
    }

    /**
     * A child process has copies of all descriptors until it runs its program. Closing ours isn't
     * enough then, because a lock lasts until the last copy is closed.
     */
    @Override
    public void close() {
        releaseLocks();
        Libc.close(descriptor);
    }
}

package io.jarnetes.os;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Linux, on any 64-bit processor. */
final class Linux extends Unix {

    private static final int O_CLOEXEC = 0x80000;

    @Override
    public String name() {
        return "linux";
    }

    /** Reading the file is faster than a process's first call of a C function. */
    @Override
    public String hostName() {
        try {
            return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst();
        } catch (IOException e) {
            return super.hostName();
        }
    }

    @Override
    public Optional<String> authorityStore() {
        return Optional.empty();
    }

    @Override
    public boolean runsContainers() {
        return true;
    }

    @Override
    public SystemFile systemFile(Path file, FileChannel channel, boolean writable)
            throws IOException {
        return new UnixFile(file, writable, O_CLOEXEC) {
            @Override
            public boolean allocate(long size) throws IOException {
                return Libc.allocate(descriptor, size);
            }

            @Override
            public boolean tryLock(LockKind kind) throws IOException {
                return kind == LockKind.OPEN_FILE_DESCRIPTION
                        ? Libc.lockDescription(descriptor)
                        : super.tryLock(kind);
            }

            @Override
            void releaseLocks() {
                Libc.releaseDescription(descriptor);
                super.releaseLocks();
            }
        };
    }
}

package io.jarnetes.os;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;

/**
 * macOS. Upstream takes every lock with {@code flock} there. Java's {@code force} already uses
 * {@code F_FULLFSYNC}, as upstream does.
 */
final class MacOs extends Unix {

    private static final int O_CLOEXEC = 0x1000000;

    @Override
    public String name() {
        return "darwin";
    }

    @Override
    public Optional<String> authorityStore() {
        return Optional.of("KeychainStore");
    }

    @Override
    public boolean runsContainers() {
        return false;
    }

    @Override
    public SystemFile systemFile(Path file, FileChannel channel, boolean writable)
            throws IOException {
        return new UnixFile(file, writable, O_CLOEXEC);
    }
}

package io.jarnetes.etcd.storage.disk;

import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The machine's file system. */
final class FileDisk implements Disk {
    private static final int LONGEST_LISTING = 1_000_000;

    private final Platform platform = Platform.current();

    @Override
    public DiskFile open(Path path, OpenMode mode) {
        Set<OpenOption> options =
                switch (mode) {
                    case READ -> Set.of(StandardOpenOption.READ);
                    case WRITE -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
                    case CREATE ->
                            Set.of(
                                    StandardOpenOption.READ,
                                    StandardOpenOption.WRITE,
                                    StandardOpenOption.CREATE);
                    case CREATE_NEW ->
                            Set.of(
                                    StandardOpenOption.READ,
                                    StandardOpenOption.WRITE,
                                    StandardOpenOption.CREATE_NEW);
                };
        try {
            FileChannel channel = platform.openPrivate(path, options);
            boolean writable = mode != OpenMode.READ;
            try {
                return new ChannelFile(
                        path, channel, writable, platform.systemFile(path, channel, writable));
            } catch (IOException e) {
                channel.close();
                throw e;
            }

        } catch (NoSuchFileException _) {
            throw new MissingFileException(path, "it can't be opened");
        } catch (IOException e) {
            throw new DiskException(path, "cannot open: " + Reasons.of(e), e);
        }
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public List<String> list(Path directory) {
        try (Stream<Path> entries = Folders.list(directory)) {
            return entries.limit(LONGEST_LISTING)
                    .map(entry -> entry.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw new DiskException(directory, "cannot list: " + Reasons.of(e), e);
        }
    }

    @Override
    public void createDirectories(Path directory) {
        try {
            platform.createPrivateDirectories(directory);

        } catch (IOException e) {
            throw new DiskException(directory, "cannot make directory: " + Reasons.of(e), e);
        }
    }

    @Override
    public void rename(Path from, Path to) {
        try {
            platform.rename(from, to);
        } catch (IOException e) {
            throw new DiskException(from, "cannot rename to " + to + ": " + Reasons.of(e), e);
        }
    }

    @Override
    public boolean tryRename(Path from, Path to) {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public boolean delete(Path path) {
        try {
            return Folders.deleteIfEmpty(path);
        } catch (IOException e) {
            throw new DiskException(path, "cannot delete: " + Reasons.of(e), e);
        }
    }

    @Override
    public void syncDirectory(Path directory) {
        try {
            platform.syncDirectory(directory);
        } catch (IOException e) {
            throw new DiskException(directory, "cannot sync directory: " + Reasons.of(e), e);
        }
    }
}

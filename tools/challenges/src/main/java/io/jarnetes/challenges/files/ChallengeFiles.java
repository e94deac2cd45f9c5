package io.jarnetes.challenges.files;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.LockHolder;
import io.jarnetes.cluster.directory.Logs;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.EnvFile;
import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The folder in which a challenge's data directory keeps the challenge and its progress. */
public final class ChallengeFiles {

    /** The names of the launchers in {@link #programs}. */
    public static final List<String> PROGRAMS = List.of("jarnetes", "etcdctl", "etcdutl");

    /** Bounds a search that a junction leads in a circle. */
    private static final int SEARCH_DEPTH = 8;

    private static final int DELETE_TRIES = 40;
    private static final long DELETE_PAUSE_NANOS = 50_000_000;

    private ChallengeFiles() {}

    public static Path folder(Path dataDir) {
        return dataDir.resolve("challenge");
    }

    /** The challenge's own folder. It is zipped, so that a student's grep finds no solution. */
    public static Path definition(Path dataDir) {
        return folder(dataDir).resolve("definition.zip");
    }

    public static boolean isChallenge(Path dataDir) {
        return Files.isRegularFile(definition(dataDir));
    }

    public static Path progress(Path dataDir) {
        return folder(dataDir).resolve("progress");
    }

    /** The launchers that a connected shell has on its PATH. */
    public static Path programs(Path dataDir) {
        return folder(dataDir).resolve("bin");
    }

    private static Path lock(Path dataDir) {
        return folder(dataDir).resolve("start.lock");
    }

    private static Path built(Path dataDir) {
        return folder(dataDir).resolve("built");
    }

    /** Whether the set-up has finished, so that the cluster is the student's work. */
    public static boolean isBuilt(Path dataDir) {
        return Files.exists(built(dataDir));
    }

    public static void markBuilt(Path dataDir) {
        try {
            Files.write(built(dataDir), new byte[0]);
            Platform.current().syncDirectory(folder(dataDir));
        } catch (IOException e) {
            throw DataDirectory.unwritable(e);
        }
    }

    /**
     * Opens the file by which starts and resets take turns.
     *
     * @throws UserException unless the directory is new, empty or a challenge's
     */
    public static FileChannel openLock(Path dataDir) throws IOException {
        EnvFile.requireUsable(dataDir);
        if (Files.exists(dataDir) && !isUnused(dataDir) && !isChallenge(dataDir)) {
            throw new UserException(
                    "%s %s; choose another --data-dir"
                            .formatted(
                                    dataDir,
                                    Remembered.existsIn(dataDir)
                                            ? "holds a cluster that is not a challenge"
                                            : "is neither an empty directory nor a challenge's"));
        }
        DataDirectory.create(dataDir);
        Files.createDirectories(folder(dataDir));
        return FileChannel.open(lock(dataDir), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Another start may just have made the folder, or may have been killed after that. */
    private static boolean isUnused(Path dataDir) throws IOException {
        if (!Files.isDirectory(dataDir)) {
            return false;
        }
        List<Path> entries = list(dataDir);
        return entries.isEmpty()
                || (entries.equals(List.of(folder(dataDir)))
                        && (list(folder(dataDir)).isEmpty() || Files.exists(lock(dataDir))));
    }

    /** The options and ports of the last start, even if its cluster has been removed. */
    public static Optional<ClusterSpec> lastStart(Path dataDir) {
        try {
            return Stream.of(dataDir, folder(dataDir))
                    .map(Remembered::read)
                    .filter(Remembered::exists)
                    .findFirst()
                    .map(Remembered::lastStart);
        } catch (UserException e) {
            // A reset must work whatever the student has damaged.
            return Optional.empty();
        }
    }

    /** Refuses if a student runs another cluster in a folder that a reset would delete. */
    public static void requireNoClusterInside(Path dataDir) {
        requireNoClusterInside(dataDir, SEARCH_DEPTH);
    }

    private static void requireNoClusterInside(Path folder, int depth) {
        File[] inner =
                folder.toFile()
                        .listFiles(file ->
                                Files.isDirectory(file.toPath(), LinkOption.NOFOLLOW_LINKS));
        if (inner == null || depth == 0) {
            return;
        }
        for (File each : inner) {
            Path dir = each.toPath();
            if (Files.exists(dir.resolve(DirectoryLock.FILE)) && DirectoryLock.isHeld(dir)) {
                throw new UserException(
                        "a reset would delete the cluster that runs on %s; stop it with `jarnetes stop --data-dir %s`"
                                .formatted(dir, ShellSyntax.current().quoted(dir)));
            }
            requireNoClusterInside(dir, depth - 1);
        }
    }

    /** Deletes a stopped challenge's cluster. The progress and the student's snapshots stay. */
    public static void removeCluster(Path dataDir) throws IOException {
        try (DirectoryLock _ =
                DirectoryLock.take(dataDir)
                        .orElseThrow(() ->
                                new UserException(dataDir + " is in use by a running jarnetes"))) {
            // This goes first, so that the next start finishes an interrupted removal.
            Files.deleteIfExists(built(dataDir));
            Path last = folder(dataDir).resolve(Remembered.FILE);
            if (Files.isRegularFile(dataDir.resolve(Remembered.FILE))) {
                Platform.current().rename(dataDir.resolve(Remembered.FILE), last);
            }
            Set<Path> kept =
                    new HashSet<>(
                            List.of(
                                    last,
                                    definition(dataDir),
                                    progress(dataDir),
                                    lock(dataDir),
                                    dataDir.resolve(DirectoryLock.FILE),
                                    dataDir.resolve(LockHolder.FILE),
                                    DataDirectory.snapshots(dataDir),
                                    new Logs(DataDirectory.logs(dataDir)).file("up")));

            // One of the launchers may be running this reset.
            for (String program : PROGRAMS) {
                kept.add(programs(dataDir).resolve(program));
                kept.add(programs(dataDir).resolve(program + ".cmd"));
            }
            deleteIn(dataDir, kept);
        }
    }

    /** Enters only what can't be deleted as it is, and so follows neither links nor junctions. */
    private static void deleteIn(Path folder, Set<Path> kept) throws IOException {
        for (Path entry : list(folder)) {
            // Java can't start in a deleted folder, so keep the current folder and only empty it.
            if (!kept.contains(entry) && isCurrentFolder(entry)) {
                deleteIn(entry, kept);
                continue;
            }
            try {
                if (!kept.contains(entry) || Files.isSymbolicLink(entry)) {
                    delete(entry);
                }
            } catch (FileSystemException e) {
                if (!(e instanceof DirectoryNotEmptyException) && !isPlainFolder(entry)) {
                    throw e;
                }
                deleteIn(entry, kept);
                if (list(entry).isEmpty()) {
                    deleteUnlessBusy(entry);
                }
            }
        }
    }

    /** Windows may release the files of a killed process later than its lock. */
    private static void delete(Path entry) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                Files.deleteIfExists(entry);
                return;
            } catch (FileSystemException e) {
                if (tries == DELETE_TRIES || Files.isDirectory(entry)) {
                    throw e;
                }
                LockSupport.parkNanos(DELETE_PAUSE_NANOS);
            }
        }
    }

    private static void deleteUnlessBusy(Path emptyFolder) throws IOException {
        try {
            Folders.delete(emptyFolder);
        } catch (FileSystemException e) {
            // Windows keeps a shell's current folder.
        }
    }

    private static boolean isCurrentFolder(Path entry) {
        try {
            return isPlainFolder(entry) && Files.isSameFile(entry, Path.of("").toAbsolutePath());
        } catch (IOException e) {
            return false;
        }
    }

    /** False for links and junctions. */
    private static boolean isPlainFolder(Path entry) throws IOException {
        BasicFileAttributes attributes =
                Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return attributes.isDirectory() && !attributes.isOther();
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Folders.list(folder)) {
            return files.toList();
        }
    }
}

package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory of one control plane, which is locked while it runs. It contains {@code etcd-N},
 * {@code pki}, {@code logs}, {@code jarnetes.properties} ({@link Remembered}) and, while the
 * control plane is ready, {@code jarnetes.env}. Once a component has ended, there is also a {@link
 * StatusFile}. Real workers add {@link WorkerFiles}.
 */
public final class DataDirectory implements AutoCloseable {

    /** Names the data directory for commands that get no {@code --data-dir}. */
    public static final String VARIABLE = "JARNETES_DATA_DIR";

    /** Begins the name of the temporary file that the two processes of {@code --detach} share. */
    public static final String OUTCOME_PREFIX = "jarnetes.start-";

    private static final String LOGS = "logs";
    private static final String SNAPSHOTS = "snapshots";

    /** A first start that failed leaves logs, and a lab that starts over keeps its snapshots. */
    private static final List<String> WITHOUT_CLUSTER =
            List.of(DirectoryLock.FILE, LockHolder.FILE, LOGS, SNAPSHOTS);

    /** The disk space that a member of etcd needs to start: the first segment of its log. */
    private static final long MEMBER_BYTES = 64_000_000;

    /** The disk space that everything else needs to start. */
    private static final long REST_BYTES = 4_000_000;

    private final Path dir;
    private final DirectoryLock lock;
    private final boolean made;
    private final Remembered remembered;
    private final boolean fresh;
    private boolean ready;

    private DataDirectory(Path dir, DirectoryLock lock, boolean made) {
        this.dir = dir;
        this.lock = lock;
        this.made = made;
        this.remembered = Remembered.read(dir);
        this.fresh = !remembered.exists();
    }

    /**
     * {@linkplain #create Creates} and locks a directory. Deletes the variables file of an earlier
     * control plane, so that nobody takes the new one for ready, and finishes a restore that was
     * killed.
     *
     * @throws UserException when it is in use, can't be written, or holds something else
     */
    public static DataDirectory open(Path path) {
        return open(path, Policy.USUAL);
    }

    public static DataDirectory open(Path path, Policy policy) {
        Path dir = path.toAbsolutePath().normalize();
        if (!policy.isManaged()) {
            refuseForeign(dir);
        }
        boolean made = !Files.exists(dir);
        try {
            create(dir);
        } catch (FileAlreadyExistsException e) {
            throw new UserException(dir + " is a file; --data-dir must name a directory", e);
        } catch (IOException e) {
            throw UserException.because("the data directory can't be created", e);
        }
        try {
            Optional<DirectoryLock> lock = DirectoryLock.take(dir);
            if (lock.isEmpty()) {
                throw new UserException(
                        dir
                                + " is in use by a running jarnetes; stop that one, or choose"
                                + " another --data-dir");
            }
            return locked(dir, lock.get(), made);
        } catch (IOException e) {
            throw UserException.because("the data directory can't be used", e);
        }
    }

    /** Creates a directory if it is missing, and closes it to other users, but not its parents. */
    public static void create(Path dir) throws IOException {
        if (Files.notExists(dir.resolveSibling(""))) {
            Files.createDirectories(dir.resolveSibling(""));
        }
        Platform.current().createPrivateDirectories(dir);
        Platform.current().makePrivate(dir);
    }

    private static DataDirectory locked(Path dir, DirectoryLock lock, boolean made)
            throws IOException {
        try {
            DataDirectory directory = new DataDirectory(dir, lock, made);
            directory.removeEnv();
            StatusFile.delete(dir);
            FaultFile.delete(dir);
            new RepairFile(dir).delete();
            new Swap(dir).finish();
            return directory;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Refuses a directory that contains other files. */
    private static void refuseForeign(Path dir) {
        if (!Files.isDirectory(dir) || Files.exists(dir.resolve(Remembered.FILE))) {
            return;
        }
        try (Stream<Path> files = Folders.list(dir)) {
            List<String> others =
                    files.filter(file -> !isJoinFolder(file))
                            .map(file -> String.valueOf(file.getFileName()))
                            .filter(DataDirectory::needsCluster)
                            .sorted()
                            .toList();
            if (!others.isEmpty()) {
                throw new UserException(
                        "%s holds %s and no jarnetes.properties: it is not a data directory of jarnetes; choose another --data-dir"
                                .formatted(dir, others.get(0)));
            }
        } catch (IOException e) {
            throw UserException.because("the data directory can't be read", e);
        }
    }

    private static boolean needsCluster(String name) {
        return !WITHOUT_CLUSTER.contains(name) && !name.startsWith(OUTCOME_PREFIX);
    }

    /** Workers mount this folder, so Docker may have created it, and it must stay the same one. */
    private static boolean isJoinFolder(Path file) {
        return file.endsWith(WorkerFiles.JOIN) && Files.isDirectory(file);
    }

    /** Fails if the options contradict what an earlier start has created. */
    public void check(UpOptions options) {
        if (fresh) {
            checkSpace(options.members());
            return;
        }
        // Accept the original values too, because a container restarts with its original flags.
        List<Integer> peers =
                slots().stream().filter(MemberSlot::isMember).map(MemberSlot::peerPort).toList();
        int members = peers.isEmpty() ? remembered.members() : peers.size();
        if (options.members() != remembered.members() && options.members() != members) {
            throw new UserException(
                    "%s holds a cluster of %s members, and --members is %d; leave the flag out and change members with `etcdctl member` and `jarnetes member start`, or choose another --data-dir"
                            .formatted(dir, members, options.members()));
        }
        boolean insecure = remembered.insecureEtcd();
        if (insecure != options.insecureEtcd()) {
            throw new UserException(
                    "%s holds a cluster whose etcd members speak %s; start it %s --insecure-etcd, or choose another --data-dir"
                            .formatted(
                                    dir,
                                    insecure ? "plain HTTP" : "TLS",
                                    insecure ? "with" : "without"));
        }
        List<Integer> asked = options.etcdPeerPorts();
        if (!asked.isEmpty()
                && !asked.equals(UpOptions.peerPorts(options.members()))
                && !asked.equals(remembered.peerPorts())
                && !asked.equals(peers)) {
            throw new UserException(
                    "%s holds a cluster whose members keep the peer ports %s, and --etcd-peer-ports is %s; leave the flag out, or choose another --data-dir"
                            .formatted(dir, Remembered.commas(peers), Remembered.commas(asked)));
        }
    }

    private void checkSpace(int members) {
        long needed = members * MEMBER_BYTES + REST_BYTES;
        // File.getUsableSpace also works in a chroot; a FileStore needs an entry in the list of
        // mounts.
        long free = dir.toFile().getUsableSpace();
        if (free < needed) {
            throw new UserException(
                    "the disk of %s is full: %d MB are free, and %d members of etcd need %d MB to start; make room, or choose another --data-dir"
                            .formatted(dir, free / 1_000_000, members, needed / 1_000_000));
        }
    }

    /**
     * Cleans up after a first start that failed: removes everything that it created, except logs
     * that a component has written. Files of earlier starts and of the user are never touched.
     */
    public void discard() {
        if (!fresh) {
            return;
        }
        try {
            for (Path entry : CreatedFiles.in(dir, remembered.lastStart())) {
                String name = String.valueOf(entry.getFileName());
                if (needsCluster(name) && (made || !isJoinFolder(entry))) {
                    Folders.delete(entry);
                }
            }
            if (!Files.exists(logs())) {
                Files.deleteIfExists(dir.resolve(DirectoryLock.FILE));
                // On Windows, the file stays in the directory until it is closed.
                lock.close();
                if (made) {
                    Folders.deleteIfEmpty(dir);
                }
            }
        } catch (DirectoryNotEmptyException e) {
            // The user has added files in the meantime.
        } catch (IOException e) {
            throw UserException.because("the files created in " + dir + " can't be deleted", e);
        }
    }

    /** The members of an earlier start; empty for the first one. */
    public List<MemberSlot> slots() {
        return remembered.slots();
    }

    /** The identity that holds the leader leases. */
    public String identity() {
        return remembered.identity();
    }

    /**
     * For a cluster that begins as a copy of a saved one: later starts keep its nodes.
     *
     * @param identity the holder of the saved leases; empty if it isn't known
     */
    public void adopt(String identity, int nodes) {
        remembered.adopt(identity, nodes);
    }

    /**
     * Sets the flags that {@link #remember} records, so that the next start can compare its own.
     *
     * @param restart see {@link Remembered#restartFlags}
     */
    public void startsWith(List<String> flags, List<String> restart) {
        remembered.setFlags(flags, restart);
    }

    /** Records what a restart must keep, and the addresses of this start. */
    public void remember(UpOptions options, Ports ports, String host) {
        try {
            remembered.write(options, ports, host);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /**
     * Writes {@code jarnetes.env}, which only the owner can read, and marks the control plane as
     * ready.
     */
    public synchronized void ready(String text) {
        ready = true;
        writeEnv(text);
        try {
            lock.ready();
            Files.deleteIfExists(unreadyEnvFile(dir));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /**
     * Writes the variables to jarnetes.env if the cluster is ready, or else to jarnetes.unready.
     */
    public synchronized void writeEnv(String text) {
        Path file = ready ? envFile(dir) : unreadyEnvFile(dir);
        try {
            PrivateFile.write(file, text);
        } catch (IOException e) {
            throw UserException.because(file + " can't be written", e);
        }
    }

    /** Like {@link #writeEnv}, but does nothing if the variables haven't been written yet. */
    public synchronized void updateEnv(String text) {
        if (ready || Files.exists(unreadyEnvFile(dir))) {
            writeEnv(text);
        }
    }

    public void removeEnv() {
        try {
            Files.deleteIfExists(unreadyEnvFile(dir));
            Files.deleteIfExists(envFile(dir));
        } catch (IOException e) {
            throw UserException.because(envFile(dir) + " can't be removed", e);
        }
    }

    public static UserException unwritable(IOException e) {
        return UserException.because("the data directory can't be written", e);
    }

    public static Path consoleAddress(Path dir) {
        return dir.resolve("console.url");
    }

    public static Path envFile(Path dir) {
        return dir.resolve("jarnetes.env");
    }

    /** Holds the variables until the control plane is ready. */
    public static Path unreadyEnvFile(Path dir) {
        return dir.resolve("jarnetes.unready");
    }

    /** Whether no control plane was started here before. */
    public boolean isFresh() {
        return fresh;
    }

    public Path path() {
        return dir;
    }

    public Path logs() {
        return logs(dir);
    }

    public static Path logs(Path dir) {
        return dir.resolve(LOGS);
    }

    public static Path snapshots(Path dir) {
        return dir.resolve(SNAPSHOTS);
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new IllegalStateException("the lock of " + dir + " can't be released", e);
        }
    }

    /** A lab's tools shell has the variable, because its data directory is mounted elsewhere. */
    public static String usual() {
        return System.getenv().getOrDefault(VARIABLE, UpOptions.DATA_DIR);
    }

    /** The words by which a command in the current folder names this data directory. */
    public static List<String> naming(Path dataDir) {
        return isUsual(dataDir) ? List.of() : List.of("--data-dir", dataDir.toString());
    }

    private static boolean isUsual(Path dataDir) {
        try {
            return Files.isSameFile(dataDir, Path.of(usual()).toAbsolutePath());
        } catch (IOException e) {
            return false;
        }
    }

    /** The folders that members' manifests name instead of the usual ones. */
    public static List<Path> movedFolders(Path dir) {
        return Manifests.of(dir).stream()
                .flatMap(all ->
                        Remembered.read(dir).slots().stream()
                                .filter(MemberSlot::isMember)
                                .map(MemberSlot::name)
                                .flatMap(name ->
                                        all
                                                .path(name, Manifests.DATA_DIR)
                                                .filter(folder ->
                                                        !folder.equals(all.dir().resolve(name)))
                                                .stream()))
                .toList();
    }
}

package io.jarnetes.cluster.directory;

import io.jarnetes.base.Heap;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.state.ProcessId;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import io.jarnetes.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of one control plane, which is locked while it runs. It contains {@code etcd-N},
 * {@code pki}, {@code logs}, what is {@link Remembered}, the {@link StateFile} and, while the
 * control plane is ready, {@code jarnetes.env}. Real workers add {@link WorkerFiles}.
 */
public final class DataDirectory implements AutoCloseable {

    /** Names the data directory for commands that get no {@code --data-dir}. */
    public static final String VARIABLE = "JARNETES_DATA_DIR";

    private static final String LOGS = "logs";
    private static final String SNAPSHOTS = "snapshots";

    /**
     * A first start that failed leaves logs and its error, and a lab that starts over keeps its
     * snapshots.
     */
    private static final List<String> WITHOUT_CLUSTER =
            List.of(
                    DirectoryLock.FILE,
                    LockHolder.FILE,
                    StateFile.FILE,
                    StateFile.FILE + ".part",
                    Remembered.FILE + ".part",
                    LOGS,
                    SNAPSHOTS);

    private final Path dir;
    private final DirectoryLock lock;
    private final boolean made;

    /** What was there when the directory was opened. */
    private final Remembered found;

    private final boolean fresh;
    private Remembered remembered;

    /** Whether this start has written {@link Remembered#FILE}. */
    private boolean recorded;

    private DataDirectory(Path dir, DirectoryLock lock, boolean made) {
        this.dir = dir;
        this.lock = lock;
        this.made = made;
        this.found = Remembered.read(dir);
        this.remembered = found.finished();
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
                EarlierRelease.refuseRunning(dir);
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
            Files.deleteIfExists(envFile(dir));
            new Swap(dir).finish();
            return directory;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Refuses a directory that contains other files. */
    private static void refuseForeign(Path dir) {
        if (!Files.isDirectory(dir) || Remembered.existsIn(dir)) {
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
                        "%s holds %s and no jarnetes.json: it is not a data directory of jarnetes; choose another --data-dir"
                                .formatted(dir, others.get(0)));
            }
        } catch (IOException e) {
            throw UserException.because("the data directory can't be read", e);
        }
    }

    private static boolean needsCluster(String name) {
        return !WITHOUT_CLUSTER.contains(name) && !EarlierRelease.isLeftover(name);
    }

    /** Workers mount this folder, so Docker may have created it, and it must stay the same one. */
    private static boolean isJoinFolder(Path file) {
        return file.endsWith(WorkerFiles.JOIN) && Files.isDirectory(file);
    }

    /** Begins a new state, in place of that of the last process. */
    public StateWriter begin(Consumer<String> notices) {
        StateWriter state = new StateWriter(dir, lock::isGone, notices);
        state.require(
                new Event.Began(
                        new ClusterState.Run(
                                ProcessId.current(),
                                Instant.now().getEpochSecond(),
                                Heap.ofThisProcess().sizeBytes())));
        try {
            lock.ownState();
        } catch (IOException e) {
            throw unwritable(e);
        }
        return state;
    }

    /**
     * Clears what a killed first start has left, if there was one.
     *
     * @param hasBackup whether this start has {@code --from}
     */
    public void beginAgain(boolean hasBackup, Consumer<String> notices) {
        FirstStart killed = found.unfinished().orElse(null);
        if (killed == null) {
            return;
        }
        if (!hasBackup && !killed.from().isEmpty()) {
            throw new UserException(
                    "the first start on %s, with --from %s, didn't finish; run `jarnetes up` with --from again, or delete that directory to begin an empty cluster"
                            .formatted(dir, killed.from()));
        }
        try {
            // The record stays until this start replaces it, in case this one is killed too.
            Optional<Path> aside =
                    killed.clear(
                            dir,
                            clusterFiles(found)
                                    .filter(file -> !file.endsWith(Remembered.FILE))
                                    .toList());
            notices.accept(
                    "the first start on this directory didn't finish, so it begins again"
                            + aside.map(folder -> "; its data is in " + folder).orElse(""));
        } catch (IOException e) {
            throw UserException.because("the files of an unfinished start can't be removed", e);
        }
    }

    private Stream<Path> clusterFiles(Remembered start) {
        return CreatedFiles.in(dir, start.lastStart()).stream()
                .filter(entry ->
                        needsCluster(String.valueOf(entry.getFileName()))
                                && (made || !isJoinFolder(entry)));
    }

    /** Fails if the options contradict what an earlier start has created. */
    public void check(ClusterSpec options) {
        if (fresh) {
            OptionChecks.checkSpace(dir, options.members());
        } else {
            OptionChecks.checkSameCluster(dir, remembered, options);
        }
    }

    /** Whether this is a first start that doesn't count yet. */
    public synchronized boolean isUnfinished() {
        return recorded ? remembered.unfinished().isPresent() : !found.exists();
    }

    /**
     * Cleans up after a first start that failed: removes everything that it created, except logs
     * that a component has written. Files of earlier starts and of the user are never touched.
     */
    public synchronized void discard() {
        if (!isUnfinished() || isGone()) {
            return;
        }
        try {
            // The record goes last, so that the next start finishes this after a kill.
            for (Path entry :
                    clusterFiles(remembered)
                            .sorted(Comparator.comparing(file -> file.endsWith(Remembered.FILE)))
                            .toList()) {
                Folders.delete(entry);
            }
            if (!Files.exists(logs())) {
                Files.deleteIfExists(dir.resolve(StateFile.FILE));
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

    /** What earlier starts have left, and what this one has added. */
    public synchronized Remembered remembered() {
        return remembered;
    }

    /**
     * For a cluster that begins as a copy of a saved one: later starts keep these.
     *
     * @param identity the holder of the saved leases; empty if it isn't known
     */
    public synchronized void adopt(String identity, int nodes, String etcdPrefix) {
        SavedSpec.Origin origin =
                new SavedSpec.Origin(
                        identity.isEmpty() ? remembered.identity() : identity,
                        remembered.peerPorts(),
                        nodes,
                        etcdPrefix);
        remembered = new Remembered(dir, remembered.saved().with(remembered.ports(), origin));
    }

    /**
     * Records a start on these ports, before it creates anything else.
     *
     * @param first makes the next start begin again, unless {@link #finishStart} is called
     */
    public synchronized void remember(ClusterSpec spec, Ports ports, @Nullable FirstStart first) {
        save(remembered.started(spec, ports, first));
        try {
            EarlierRelease.deleteFiles(dir);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /**
     * From now on the directory holds a cluster, whatever happens to this process.
     *
     * @param ready whether later starts keep this one's flags for the components
     */
    public synchronized void finishStart(boolean ready) {
        SavedSpec finished = remembered.saved().finished(ready);
        if (!finished.equals(remembered.saved()) && !isGone()) {
            save(finished);
        }
    }

    private void save(SavedSpec saved) {
        saved.write(dir.resolve(Remembered.FILE));
        remembered = new Remembered(dir, saved);
        recorded = true;
    }

    /** Whether somebody has deleted or moved it, so that its path may be another cluster's. */
    public boolean isGone() {
        return lock.isGone();
    }

    /** Whether a new cluster has its path, and with that the names of its containers. */
    public boolean isTakenOver() {
        return isGone() && Remembered.existsIn(dir);
    }

    public static UserException unwritable(IOException e) {
        return UserException.because("the data directory can't be written", e);
    }

    public static PkiDirectory pki(Path dir) {
        return new PkiDirectory(dir.resolve("pki"), Clock.systemUTC(), new SecureRandom());
    }

    public static Path consoleAddress(Path dir) {
        return dir.resolve("console.url");
    }

    public static Path envFile(Path dir) {
        return dir.resolve("jarnetes.env");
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
        return System.getenv().getOrDefault(VARIABLE, ClusterSpec.DATA_DIR);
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

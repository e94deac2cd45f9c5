package io.jarnetes.cluster.directory;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.manifests.ManifestWriter;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * Puts restored data in the place of a cluster's. The caller holds the data directory, and no
 * member runs.
 *
 * <p>A staging folder has the new members and keys in {@code new}, and an empty folder that will
 * take the old members. Renaming it to {@code restore} decides the restore. All further steps can
 * be repeated, and whoever takes the data directory next finishes them.
 */
public final class Swap {

    public static final String NEW = "new";
    public static final String KEYS = "encryption-config.yaml";
    public static final String OLD = "before-revision-";

    /** The suffix of a marker file in {@link #NEW}: that folder is moved away and not replaced. */
    public static final String GONE = ".gone";

    private final Disk disk;
    private final Path dir;
    private final Path pending;
    private final Path replaced;

    public Swap(Path dir) {
        this(Disk.real(), dir);
    }

    Swap(Disk disk, Path dir) {
        this.disk = disk;
        this.dir = dir;
        this.pending = dir.resolve("restore");
        this.replaced = folder(dir);
    }

    /** Only the user deletes from it: a folder may be the last one that has some write. */
    public static Path folder(Path dir) {
        return dir.resolve("replaced");
    }

    /**
     * @param staged the name of a complete staging folder
     */
    public void run(String staged) {
        if (!isStaging(staged)) {
            throw new UserException("there is no restored data of that name");
        }
        finish();
        try {
            disk.rename(dir.resolve(staged), pending);
            disk.syncDirectory(dir);
        } catch (DiskException e) {
            throw new UserException("the restore has failed: " + e.getMessage(), e);
        }
        finish();
    }

    public boolean isPending() {
        return disk.exists(pending);
    }

    /** Completes a restore that was decided, if there is one. */
    public void finish() {
        if (!isPending()) {
            return;
        }
        try {
            for (String name : disk.list(pending)) {
                if (name.startsWith(OLD)) {
                    exchange(pending.resolve(name));
                }
            }
            Manifests.of(dir)
                    .map(ManifestWriter::new)
                    .ifPresent(writer ->
                            MemberFolders.in(dir)
                                    .forEach(folder ->
                                            writer.useUsualFolder(
                                                    String.valueOf(folder.getFileName()))));
            if (disk.exists(HeapFile.path(dir))) {
                disk.delete(HeapFile.path(dir));
            }
            disk.deleteDirectory(pending.resolve(NEW));
            disk.deleteDirectory(pending);
            disk.syncDirectory(dir);
        } catch (DiskException e) {
            throw new UserException(
                    "the restore can't be finished: %s; correct that, and `jarnetes up` finishes it"
                            .formatted(Sentence.of(e)),
                    e);
        }
    }

    private void exchange(Path old) {
        Path fresh = pending.resolve(NEW);
        for (String name : disk.list(fresh)) {
            if (name.equals(KEYS)) {
                disk.createDirectories(dir.resolve("pki"));
                move(fresh.resolve(name), dir.resolve("pki"));
                continue;
            }
            Path before = dir.resolve(name.replace(GONE, ""));
            if (disk.exists(before) && !name.equals(LastRestore.FILE)) {
                move(before, old);
            }
            if (name.endsWith(GONE)) {
                disk.delete(fresh.resolve(name));
                disk.syncDirectory(fresh);
            } else {
                move(fresh.resolve(name), dir);
            }
        }
        if (disk.list(old).isEmpty()) {
            disk.delete(old);
        } else {
            disk.createDirectories(replaced);
            move(old, replaced);
        }
    }

    private void move(Path file, Path folder) {
        disk.rename(file, folder.resolve(file.getFileName()));
        disk.syncDirectory(folder);
        disk.syncDirectory(file.resolveSibling(""));
    }

    /** The folders with the members that restores have replaced, oldest first. */
    public List<Path> replaced() {
        return disk.list(replaced).stream()
                .filter(name -> name.matches(OLD + "[0-9]{1,18}"))
                .map(replaced::resolve)
                .sorted(Comparator.comparingLong(Swap::revision))
                .toList();
    }

    /** The revision at which the restore began that has filled this folder. */
    public static long revision(Path replaced) {
        return Long.parseLong(String.valueOf(replaced.getFileName()).substring(OLD.length()));
    }

    public static String newStagingName() {
        return "restore-" + UUID.randomUUID() + ".part";
    }

    public static boolean isStaging(String name) {
        return name.matches("restore-[0-9a-f-]{36}\\.part");
    }
}

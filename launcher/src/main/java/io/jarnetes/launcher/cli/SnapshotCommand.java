package io.jarnetes.launcher.cli;

import io.jarnetes.backup.files.Backup;
import io.jarnetes.backup.snapshot.ClusterSnapshots;
import io.jarnetes.backup.snapshot.Settings;
import io.jarnetes.backup.snapshot.SnapshotFile;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.output.Columns;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.os.Platform;
import io.jarnetes.text.Humanize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** {@code jarnetes snapshot}: its words, and the folder of named snapshots. */
public final class SnapshotCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes snapshot save [NAME|FILE] | share NAME|FILE | list | restore NAME|FILE

            Saves and restores the cluster of `up`, whether it runs or not. A NAME has no dot or
            slash, and stands for snapshots/NAME.zip in the data directory.

              save      writes a backup: etcd's snapshot, with its history, and the keys of its
                        Secrets. An earlier snapshot of that name is renamed to NAME-old-N
              share     writes a file for other people, without old or deleted values. They start
                        a cluster from it with `jarnetes up --from FILE`
              list      shows the named snapshots, and the data that restores have replaced
              restore   also takes a snapshot of etcdctl, and all else that `open` reads. A
                        running control plane restarts in place, and its clients list again
            """;

    private static final String SUFFIX = ".zip";
    private static final String NAME = "[^./\\\\]+";

    private final Flag<String> dataDir = flags.dataDir("The directory given to `up`.");
    private final Flag<String> encryption =
            flags.string(
                    "encryption-provider-config",
                    "",
                    "For restore: the keys of a snapshot that has none, if this cluster lacks them.");

    public SnapshotCommand() {
        super("snapshot", USAGE);
    }

    @Override
    public List<String> words() {
        return List.of("save", "share", "list", "restore");
    }

    @Override
    protected int run(Invocation invocation, List<String> words) throws IOException {
        String verb = action(words);
        if (words.size() > (verb.equals("list") ? 1 : 2)) {
            throw new UserException(
                    "`snapshot %s` has no use for \"%s\"".formatted(verb, words.getLast()));
        }
        if (encryption.changed() && !verb.equals("restore")) {
            throw new UserException("--" + encryption.name() + " is only for `snapshot restore`");
        }
        Path dir = OwnFlags.directory(dataDir);
        String word = words.size() > 1 ? words.getLast() : "";
        switch (verb) {
            case "save" -> save(dir, word, true, invocation);
            case "share" -> share(dir, word, invocation);
            case "restore" -> restore(dir, word, invocation);
            default -> list(dir, invocation);
        }
        return 0;
    }

    private static ClusterSnapshots cluster(Path dir, Invocation invocation) {
        Remembered remembered = Remembered.read(dir);
        // The next start would put aside what is restored into an unfinished cluster.
        if (!(DirectoryLock.isHeld(dir) ? remembered : remembered.finished()).exists()) {
            throw new UserException(
                    dir
                            + " holds no cluster; name another with --data-dir, or start one from a snapshot with `jarnetes up --from FILE`");
        }
        return new ClusterSnapshots(dir, ChallengePolicy.orUsual(dir), remembered, invocation);
    }

    private static Path named(Path dir, String name) {
        return DataDirectory.snapshots(dir).resolve(name + SUFFIX);
    }

    /** The named file, or else the data directory that a lab has kept when it started over. */
    private static Optional<Path> find(Path dir, String name) {
        return !name.matches(NAME)
                ? Optional.empty()
                : Optional.of(named(dir, name))
                        .filter(Files::exists)
                        .or(() ->
                                Optional.of(DataDirectory.snapshots(dir).resolve(name))
                                        .filter(Files::isDirectory));
    }

    private static void share(Path dir, String word, Invocation invocation) throws IOException {
        if (word.isEmpty()) {
            throw new UserException("name a file, as in `jarnetes snapshot share class.zip`");
        }
        save(dir, word, false, invocation);
    }

    private static void save(Path dir, String word, boolean withHistory, Invocation invocation)
            throws IOException {
        ClusterSnapshots cluster = cluster(dir, invocation);
        Instant now = Instant.now();
        String name =
                word.isEmpty()
                        ? DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")
                                .format(now.atOffset(ZoneOffset.UTC))
                        : word;
        Path file =
                name.matches(NAME) ? named(dir, name) : Path.of(name).toAbsolutePath().normalize();
        if (name.matches(NAME)) {
            Platform.current().createPrivateDirectories(DataDirectory.snapshots(dir));
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new UserException(file + " is not a regular file; name one, such as backup.zip");
        }
        if (!Files.isDirectory(file.resolveSibling(""))) {
            throw new UserException(file + " can't be written: its folder doesn't exist");
        }
        if (Files.exists(file) && Files.size(file) > 0 && !SnapshotFile.isSnapshot(file)) {
            throw new UserException(
                    file
                            + " exists and isn't a snapshot, so it is left as it is; choose another name");
        }
        ClusterSnapshots.Saved saved = cluster.save(file, withHistory, now);
        invocation
                .out()
                .printf(
                        "saved revision %s in %s (%s); whoever has this file can read the cluster's %s%n",
                        saved.revision(),
                        file,
                        Humanize.bytes(Files.size(file)),
                        withHistory ? "Secrets, even deleted ones" : "current Secrets");
        saved.earlier()
                .ifPresent(earlier ->
                        invocation.out().println("the earlier snapshot is now " + earlier));
    }

    private void restore(Path dir, String word, Invocation invocation) {
        if (word.isEmpty()) {
            throw new UserException(
                    "name a snapshot; `jarnetes snapshot list` shows those that have a name");
        }
        Optional<Path> found = find(dir, word);
        if (found.isEmpty()
                && word.matches(NAME)
                && !word.equals(Backup.STANDARD_INPUT)
                && !Files.exists(Path.of(word))) {
            throw new UserException(
                    "there is no snapshot or file \"%s\"; `jarnetes snapshot list` shows the names"
                            .formatted(word));
        }
        cluster(dir, invocation)
                .restore(
                        found.orElseGet(() -> Path.of(word)),
                        encryption.changed() ? Path.of(encryption.get()) : null);
    }

    private static void list(Path dir, Invocation invocation) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (String name : Disk.real().list(DataDirectory.snapshots(dir))) {
            Path file = DataDirectory.snapshots(dir).resolve(name);
            if (name.matches(NAME) && Files.isDirectory(file)) {
                Instant kept = Files.getLastModifiedTime(file).toInstant();
                String saved = kept.truncatedTo(ChronoUnit.SECONDS).toString();
                rows.add(List.of(name, saved, "-", "-", file.toString()));
            } else if (name.endsWith(SUFFIX)) {
                Optional<Settings> settings = SnapshotFile.settings(file);
                rows.add(
                        List.of(
                                name.substring(0, name.length() - SUFFIX.length()),
                                settings.map(known -> known.saved().toString())
                                        .orElse("unreadable"),
                                settings.map(known -> String.valueOf(known.revision())).orElse("-"),
                                Humanize.bytes(Files.size(file)),
                                file.toString()));
            }
        }
        rows.sort(Comparator.comparing(row -> row.get(1)));
        if (rows.isEmpty()) {
            invocation.out().println("no snapshots in " + DataDirectory.snapshots(dir));
        } else {
            rows.addFirst(List.of("NAME", "SAVED", "REVISION", "SIZE", "FILE"));
            invocation.out().print(Columns.text(rows, Integer.MAX_VALUE));
        }
        new Swap(dir)
                .replaced()
                .forEach(folder -> invocation.out().println("replaced by a restore: " + folder));
    }
}

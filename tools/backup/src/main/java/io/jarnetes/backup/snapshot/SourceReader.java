package io.jarnetes.backup.snapshot;

import io.jarnetes.backup.files.Backup;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.advice.DataSource;
import io.jarnetes.cluster.advice.DataSource.Access;
import io.jarnetes.cluster.advice.DataSource.Origin;
import io.jarnetes.cluster.directory.ExtraArgs;
import io.jarnetes.cluster.directory.LastRestore;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.os.SystemError;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Verifies copies of etcd's data by reading them as a restore would, and sorts them by history. */
final class SourceReader {
    /** A released Lease has no holder. Any other's is a host's name, "_" and a UUID. */
    private static final Pattern HOLDER = Pattern.compile("_\\p{XDigit}{8}-");

    /**
     * @param read where its files are read, which is a copy if its member runs
     * @param member empty if it isn't a present member's
     */
    record Place(Path path, Path read, String member) {
        private Place resolve(String part) {
            return new Place(path.resolve(part), read.resolve(part), member);
        }
    }

    /** A save takes the data as it is, while a restore needs fitting keys and settings. */
    enum Purpose {
        SAVE,
        RESTORE
    }

    private final Path dir;
    private final Purpose purpose;
    private final Invocation quiet;
    private final String prefix;
    private final String identity;
    private final LastRestore restore;
    private final List<List<Lineage>> histories = new ArrayList<>();
    private final List<DataSource> sources = new ArrayList<>();

    SourceReader(Path dir, Purpose purpose, Map<String, String> env, CompletableFuture<Void> stop) {
        Remembered remembered = Remembered.read(dir);
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        this.dir = dir;
        this.purpose = purpose;
        this.quiet = new Invocation(List.of(), env, nowhere, nowhere, stop);
        this.prefix = ExtraArgs.etcdPrefix(remembered.lastStart().components());
        this.identity = remembered.identity();
        this.restore = LastRestore.read(dir);
    }

    List<DataSource> sources() {
        return List.copyOf(sources);
    }

    /** Members must come first: a state from before a fork joins the first history that fits. */
    void read(Place place) {
        if (!Files.exists(place.read()) || readWhole(place) > 0) {
            return;
        }
        if (DataSources.isClosed(place.read())) {
            // A negative number keeps it apart from all histories.
            sources.add(
                    new DataSource(
                            place.path(),
                            "",
                            Access.REFUSED,
                            Origin.UNKNOWN,
                            -1 - sources.size(),
                            0,
                            0,
                            0,
                            0));
        }
        long reached = 0;
        if (Files.isDirectory(place.read())) {
            Place files =
                    Files.exists(place.read().resolve("member")) ? place.resolve("member") : place;
            reached =
                    Math.max(readWhole(files.resolve("snap/db")), readWhole(files.resolve("wal")));
        }
        try (Backup backup = Backup.open(place.read(), null, Backup.Damage.SALVAGE, quiet)) {
            long began = place.member().isEmpty() ? 0 : restore.revision();
            Lineage lineage = Lineage.of((SalvagedStore) backup.store(), prefix, began);
            if (lineage.revision > Math.max(1, reached)) {
                add(place, Access.SALVAGE, backup.store(), lineage);
            }
        } catch (RuntimeException e) {
            requireDamage(e);
        }
    }

    /** Returns the revision that a restore would reach; 0 if the source can't be read. */
    private long readWhole(Place place) {
        try (SavedCluster saved = SavedCluster.open(place.read(), quiet)) {
            Path file = saved.database();
            Backend.requireSound(Disk.real(), file, Options.DEFAULTS, 0);
            try (Backend database = SnapshotReader.database(file);
                    SnapshotReader all = SnapshotReader.open(file)) {
                // A member that never got any data says nothing about the cluster.
                if (all.position().revision() <= 1) {
                    return 0;
                }
                Access access = place.read().equals(place.path()) ? Access.RESTORE : Access.IN_USE;
                boolean accepted = purpose == Purpose.SAVE || saved.isRestorable(dir, place.path());
                Lineage.LogEnd end =
                        new Lineage.LogEnd(
                                database.consistentTerm(),
                                database.consistentIndex(),
                                all.position().revision());
                add(
                        place,
                        accepted ? access : Access.REFUSED,
                        saved.store(),
                        Lineage.of(saved.store(), database, prefix, end));
                return end.revision();
            }
        } catch (RuntimeException e) {
            requireDamage(e);
            return 0;
        }
    }

    /** Ctrl-C or a full TMPDIR must not make the newest data look damaged. */
    private void requireDamage(RuntimeException failure) {
        if (quiet.stop().isDone() || SystemError.of(failure) == SystemError.UNWRITABLE) {
            throw new UserException(Sentence.of(failure), failure);
        }
    }

    private void add(Place place, Access access, StoreReader store, Lineage lineage) {
        Optional<Settings> settings = SnapshotFile.settings(place.read());
        boolean foreign =
                settings.map(known -> !known.identity().equals(identity))
                        .orElseGet(() -> hasForeignLeaders(store));
        sources.add(
                new DataSource(
                        place.path(),
                        place.member(),
                        access,
                        origin(place, lineage, foreign),
                        history(lineage),
                        lineage.end.term(),
                        lineage.end.index(),
                        lineage.revision,
                        settings.map(known -> known.saved().getEpochSecond()).orElse(0L)));
    }

    private Origin origin(Place place, Lineage lineage, boolean foreign) {
        if (lineage.revision <= restore.sourceRevision()
                && lineage.agreesWith(Lineage.ofSource(restore))) {
            return Origin.RESTORED;
        } else if (foreign) {
            return Origin.FOREIGN;
        }
        return lineage.revision < restore.revision() || place.path().startsWith(Swap.folder(dir))
                ? Origin.ABANDONED
                : Origin.OWN;
    }

    /** Leases that our own restore has brought along don't count. */
    private boolean hasForeignLeaders(StoreReader store) {
        long since = store.position().revision() >= restore.revision() ? restore.revision() : 0;
        List<String> leases =
                Stream.of("kube-scheduler", "kube-controller-manager")
                        .map(name -> store.get(prefix + "/leases/kube-system/" + name, 0))
                        .filter(lease -> lease != null && lease.revision() > since)
                        .map(Lineage::text)
                        .filter(text -> HOLDER.matcher(text).find())
                        .toList();
        return !leases.isEmpty() && leases.stream().noneMatch(text -> text.contains(identity));
    }

    private int history(Lineage lineage) {
        int number = 0;
        while (number < histories.size()
                && !histories.get(number).stream().allMatch(lineage::agreesWith)) {
            number++;
        }
        if (number == histories.size()) {
            histories.add(new ArrayList<>());
        }
        histories.get(number).add(lineage);
        return number;
    }
}

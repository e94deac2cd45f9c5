package io.jarnetes.backup.files;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.files.Contents.Found;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.etcd.server.apply.LogReplay;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import java.io.FileInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a snapshot, of a member's db file, of a stopped member's data directory, or of a
 * stopped cluster of {@code up}. Each may lie in a folder or an archive, or come through a pipe.
 */
public final class Backup implements AutoCloseable {
    /** The source that stands for standard input. */
    public static final String STANDARD_INPUT = "-";

    /** What to do about a damaged source. */
    public enum Damage {
        /** Fails, and names the command's flag {@code --salvage}. */
        REFUSE,
        /** Fails, and names a command that has this flag. */
        REFUSE_WITHOUT_FLAG,
        /**
         * The same, but a folder {@code wal} is enough if it has every entry since the cluster
         * began.
         */
        REPLAY,
        /** Reads what is intact. */
        SALVAGE
    }

    /**
     * @param member null if the store was salvaged
     */
    private record Opened(StoreReader store, @Nullable StoppedMember member) {}

    private final Path source;
    private final TemporaryFolder folder;
    private final Contents contents;
    private final Found found;
    private final Opened opened;
    private final @Nullable Path keys;

    private Backup(
            Path source,
            @Nullable Path keys,
            Damage damage,
            TemporaryFolder folder,
            Invocation invocation) {
        this.source = source;
        this.folder = folder;
        this.keys = keys;
        boolean salvage = damage == Damage.SALVAGE;
        String name =
                source.toString().equals(STANDARD_INPUT) ? "standard input" : source.toString();
        contents = new Contents(name);
        try (Steps steps = new Steps(invocation)) {
            steps.begin("Reading " + name);
            Unpacker unpacker =
                    new Unpacker(contents, folder, steps, salvage, Unpacker.LIMIT_BYTES);
            new Finder(contents, unpacker).search(source, name, invocation.stop());
            List<Found> chosen = contents.chosen();
            found = chosen.getFirst();
            if (damage == Damage.REPLAY
                    && source.equals(found.wal())
                    && LogReplay.beginsEmpty(source)) {
                Path empty = folder.newFile("empty.db");
                Backend.open(Disk.real(), empty, Options.DEFAULTS, BackendOptions.defaults())
                        .close();
                chosen = List.of(new Found(found.name(), empty, source, false));
            }
            if (Files.isDirectory(source) && found.root().startsWith(name + "/")) {
                invocation.err().println("Reading " + found.root());
            }
            contents.skipped(chosen)
                    .forEach(why -> invocation.err().println("Warning: skipped: " + why));
            opened =
                    salvage
                            ? salvage(chosen, contents, steps, invocation.err())
                            : newest(chosen, contents, steps, invocation.err());
            // Without the keys of `up`, the folders etcd-N may be copies and not members.
            StoppedMember member = opened.member();
            if (chosen.size() > 1 && member != null && encryption() == null) {
                invocation.err().println("Reading " + member.file().name());
            }
        }
    }

    /** For a command that has no {@code --salvage}. */
    public static Backup open(Path source, @Nullable Path keys, Invocation invocation) {
        return open(source, keys, Damage.REFUSE_WITHOUT_FLAG, invocation);
    }

    /**
     * Shows its progress and warnings on standard error, and gives up at Ctrl-C.
     *
     * @param keys the encryption configuration that belongs to a directory, if it is known
     * @throws InspectException if the source is missing, cut, damaged, in use or of another kind
     */
    public static Backup open(
            Path source, @Nullable Path keys, Damage damage, Invocation invocation) {
        TemporaryFolder folder = new TemporaryFolder(invocation.env());
        try {
            return new Backup(source, keys, damage, folder, invocation);
        } catch (DamageException e) {
            folder.close();
            String advice =
                    switch (damage) {
                        case REFUSE -> "; --salvage reads what is intact";
                        case REFUSE_WITHOUT_FLAG, REPLAY ->
                                Advice.naming(
                                        isStream(source) ? null : source,
                                        "; `jarnetes open FILE --salvage` shows what is intact");
                        case SALVAGE -> "; what is left of it has no database and no WAL";
                    };
            throw new InspectException(e.getMessage() + advice);
        } catch (RuntimeException | Error e) {
            folder.close();
            throw e;
        }
    }

    /**
     * Whether a source is a pipe, or something else that only this process can read, and only once.
     */
    public static boolean isStream(Path source) {
        return source.toString().matches(STANDARD_INPUT + "|/dev/stdin|/dev/fd/\\d+")
                || Files.exists(source)
                        && !Files.isRegularFile(source)
                        && !Files.isDirectory(source);
    }

    /** Whether a file begins as a database of etcd does. */
    public static boolean isDatabase(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return FileKind.of(in.readNBytes(FileKind.HEAD_BYTES)) == FileKind.BBOLT;
        }
    }

    /** Opens a source that {@link #isStream}. */
    public static InputStream stream(Path source) throws IOException {
        if (!source.toString().equals(STANDARD_INPUT)) {
            return new FileInputStream(source.toFile());
        }
        return new FilterInputStream(System.in) {
            @Override
            public void close() {
                // The command of `open` inherits standard input.
            }
        };
    }

    /** Of the members that can be read, opens the one that knows most. */
    private static Opened newest(
            List<Found> chosen, Contents contents, Steps steps, PrintStream err) {
        List<RuntimeException> faults = new ArrayList<>();
        List<StoppedMember> members = new ArrayList<>();
        for (Found each : chosen) {
            try {
                members.add(StoppedMember.read(each, contents, steps));
            } catch (DamageException | InspectException e) {
                faults.add(ofOneMember(e));
            }
        }
        members.sort(Comparator.comparingLong(member -> -member.log().lastIndex()));
        for (StoppedMember member : members) {
            try {
                SnapshotReader store = member.index(steps);
                faults.forEach(fault ->
                        err.printf(
                                "Warning: reading %s, because %s%n",
                                member.file().name(), fault.getMessage()));
                return new Opened(store, member);
            } catch (DamageException | InspectException e) {
                faults.add(ofOneMember(e));
            }
        }
        throw faults.getFirst();
    }

    private static Opened salvage(
            List<Found> chosen, Contents contents, Steps steps, PrintStream err) {
        chosen.stream()
                .flatMap(each -> contents.failure(each).stream())
                .distinct()
                .forEach(failure -> err.println("Warning: " + failure.getMessage()));
        List<SalvagedStore.Member> members = new ArrayList<>();
        List<RuntimeException> faults = new ArrayList<>();
        for (Found each : chosen) {
            try {
                members.add(toSalvage(each, steps));
            } catch (InspectException e) {
                faults.add(ofOneMember(e));
            }
        }
        if (members.isEmpty()) {
            throw faults.getFirst();
        }
        faults.forEach(fault -> err.println("Warning: skipped: " + fault.getMessage()));
        return new Opened(SalvagedStore.open(members, steps), null);
    }

    private static SalvagedStore.Member toSalvage(Found found, Steps steps) {
        Path database = found.database();
        boolean wrong = false;
        if (database != null) {
            BackupFile file = new BackupFile(found.name(), database, steps);
            file.requireUnused();
            file.requireReadable();
            wrong = file.hasWrongHash();
        }
        return new SalvagedStore.Member(database, found.wal(), wrong);
    }

    private static RuntimeException ofOneMember(RuntimeException failure) {
        if (!BackupFile.concernsOneMember(failure)) {
            throw failure;
        }
        return failure;
    }

    public Path source() {
        return source;
    }

    /** Closed with this backup. */
    public StoreReader store() {
        return opened.store();
    }

    /** The API server's encryption configuration, if the backup has it. */
    public @Nullable Path encryption() {
        Path saved = entry(BackupFile.ENCRYPTION);
        Path own =
                saved == null ? contents.extras.get(found.root() + BackupFile.KEYS_OF_UP) : saved;
        return own == null ? keys : own;
    }

    /** A further file that {@code snapshot save} has written; null if there is none. */
    public @Nullable Path entry(String name) {
        return contents.beside(found, name);
    }

    /**
     * A db file with all that {@link #store} has, which lasts until this is closed. Call it once.
     *
     * @param unconfirmed whether to add the WAL's last entries, which aren't known as committed
     */
    public Path database(boolean unconfirmed) {
        StoppedMember member = Objects.requireNonNull(opened.member(), "salvage gives no db file");
        BackupFile file = member.file();
        LogReplay log = unconfirmed ? member.log().withUnconfirmed() : member.log();
        if (log.entries().isEmpty()) {
            return file.database();
        }
        Path copy = folder.newFile("replayed.db");
        try (OutputStream out = Files.newOutputStream(copy)) {
            Files.copy(file.database(), out);
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
        try (Backend backend =
                Backend.open(Disk.real(), copy, Options.DEFAULTS, BackendOptions.defaults())) {
            Lessor lessor = Lessor.open(backend, 1, System::nanoTime);
            log.applyTo(backend, Mvcc.open(backend, lessor), lessor);
            backend.commit();
        }
        return copy;
    }

    @Override
    public void close() {
        try (folder) {
            store().close();
        }
    }
}

package io.jarnetes.etcd.ctl.etcdutl;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Db;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalContents;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Checks every page and every revision of a db and, for a data directory, also the log and the
 * snapshots. Changes nothing.
 */
final class Check {
    private static final Options READ = Options.DEFAULTS.withReadOnly(true);

    private final Disk disk = Disk.real();
    private final Invocation invocation;
    private final List<String> problems = new ArrayList<>();

    private Check(Invocation invocation) {
        this.invocation = invocation;
    }

    /**
     * @throws ExitException if there are problems, after printing all of them
     */
    static void run(Invocation invocation, String dataDir, String walDir, List<String> args) {
        if (dataDir.isEmpty() == args.isEmpty() || args.size() > 1) {
            throw new ExitException(
                    ExitException.BAD_ARGS, "check requires exactly one file, or --data-dir");
        }
        Check check = new Check(invocation);
        if (args.isEmpty()) {
            Path data = Path.of(dataDir);
            check.directory(data, walDir.isEmpty() ? data.resolve("member/wal") : Path.of(walDir));
        } else {
            check.database(EtcdutlProgram.existing(args.getFirst()));
        }
        check.report(args.isEmpty() ? dataDir : args.getFirst());
    }

    private void report(String what) {
        problems.forEach(invocation.out()::println);
        if (!problems.isEmpty()) {
            throw new ExitException(
                    what
                            + " is damaged: "
                            + problems.size()
                            + (problems.size() == 1 ? " problem" : " problems")
                            + "; `jarnetes open` with --salvage shows what is intact");
        }
        invocation.out().println(what + ": no problems found");
    }

    private void directory(Path dataDir, Path walDir) {
        Path db = dataDir.resolve("member/snap/db");
        if (!Files.exists(db)) {
            throw new ExitException("stat " + db + ": no such file or directory");
        }
        long applied = database(db);
        guarded(() -> snapshots(db.resolveSibling("")));
        guarded(() -> log(walDir, applied));
    }

    /** Returns the index of the last entry that the db holds. */
    private long database(Path file) {
        long[] applied = new long[1];
        guarded(() -> {
            try (Db db = Db.open(disk, file, READ)) {
                problems.addAll(db.check());
            }
            // Only a file with valid pages can be checked as a store.
            if (problems.isEmpty()) {
                applied[0] = store(file);
            }
        });
        return applied[0];
    }

    private long store(Path file) {
        try (Backend backend = Backend.open(disk, file, READ, BackendOptions.defaults())) {
            Mvcc store = Mvcc.open(backend, Lessor.open(backend, 1, System::nanoTime));
            problems.addAll(store.check());
            return backend.consistentIndex();
        } catch (IllegalStateException e) {
            problems.add(file + ": " + e.getMessage());
            return 0;
        }
    }

    private void snapshots(Path folder) {
        for (String name : disk.list(folder)) {
            if (name.endsWith(".snap")) {
                guarded(() -> Snapshotter.read(disk, folder.resolve(name)));
            }
        }
    }

    private void log(Path folder, long applied) {
        if (!Wal.exists(disk, folder)) {
            problems.add(
                    folder + ": contains no write-ahead log; name its directory with --wal-dir");
            return;
        }
        WalSnapshot newest =
                Wal.validSnapshots(disk, folder).stream()
                        .max(Comparator.comparingLong(WalSnapshot::index))
                        .orElse(WalSnapshot.BEGINNING);
        WalContents contents = Wal.read(disk, folder, newest);
        long last =
                contents.entries().isEmpty()
                        ? newest.index()
                        : contents.entries().getLast().index();
        if (applied > last) {
            problems.add(
                    folder
                            + ": the log ends at entry "
                            + last
                            + ", but the db already contains entries up to "
                            + applied);
        }
    }

    private void guarded(Runnable check) {
        try {
            check.run();
        } catch (CorruptFileException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
    }
}

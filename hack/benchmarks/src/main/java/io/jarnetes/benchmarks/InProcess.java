package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Programs;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.mvcc.RangeOptions;
import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Measures the stores without network and Raft. The same code runs in one JVM with our jar and in
 * another with the base commit's, so it can use only classes that both have.
 */
final class InProcess {
    private static final int WRITERS = 1000;

    private InProcess() {}

    static void compare(Run run) throws IOException, InterruptedException {
        int rounds = run.rounds(3, 3);
        int millis = run.size(3_000, 1_000, 200);
        String method =
                """
                Puts of %,d writers, each synced in the log, and gets of one thread.
                Rounds: %d of %,d ms, after twice that time to warm up; one side after the other.
                """
                        .formatted(WRITERS, rounds, millis);
        run.measure(
                Section.STORES,
                run.programs().base().name(),
                method,
                figures ->
                        onBothSides(run, figures, run.work().toString(), "" + rounds, "" + millis));
    }

    static void compareIndex(Run run, Figures figures, Path db)
            throws IOException, InterruptedException {
        onBothSides(run, figures.beside(run.programs().base().name()), db.toString());
    }

    private static void onBothSides(Run run, Figures figures, String... args)
            throws IOException, InterruptedException {
        Programs programs = run.programs();
        List<String> java = List.of(Programs.JAVA, "-XX:+UseSerialGC");
        for (boolean our : List.of(true, false)) {
            List<String> command =
                    programs.running(
                            java, our ? programs.jar() : programs.base().jar(), InProcess.class);
            Processes.output(Processes.plus(command, args))
                    .lines()
                    .filter(line -> line.startsWith("storage."))
                    .map(line -> line.split("\t", 3))
                    .forEach(cells ->
                            figures.add(cells[0], cells[1], our, Double.parseDouble(cells[2])));
        }
    }

    /** {@code DB} or {@code FOLDER ROUNDS MILLIS}. Prints each figure's name, unit and value. */
    public static void main(String[] args) throws IOException, InterruptedException {
        // If a thread fails, the others would wait for it for ever.
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            Progress.fail(thread.getName(), failure);
            System.exit(2);
        });
        Path path = Path.of(args[0]);
        if (args.length == 1) {
            indexBytes(path);
        } else {
            rates(
                    Files.createTempDirectory(path, "stores"),
                    Integer.parseInt(args[1]),
                    Long.parseLong(args[2]));
        }
    }

    private static void rates(Path folder, int rounds, long millis) throws InterruptedException {
        try (DurablePuts puts = new DurablePuts(folder, WRITERS)) {
            puts.count(2 * millis);
            for (int round = 0; round < rounds; round++) {
                print("storage.process.put", "/s", puts.count(millis) * 1e3 / millis);
            }
            puts.pause();
            reads(puts.mvcc(), 2 * millis);
            for (int round = 0; round < rounds; round++) {
                print("storage.process.get", "/s per core", reads(puts.mvcc(), millis));
            }
        }
    }

    private static void print(String name, String unit, double value) {
        System.out.println(name + "\t" + unit + "\t" + value);
    }

    /**
     * Reads random keys on this thread for a while; returns how many it reads in a second of its
     * own CPU time.
     */
    private static double reads(Mvcc mvcc, long millis) {
        SplittableRandom random = new SplittableRandom(3);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        long count = 0;
        while (System.nanoTime() < end) {
            for (int i = 0; i < 100; i++) {
                KeyRange key = KeyRange.of(Workload.key(random).toByteArray());
                if (mvcc.range(key, RangeOptions.LATEST).kvs().size() != 1) {
                    throw new IllegalStateException("a key is not there");
                }
                count++;
            }
        }
        return count * 1e9 / (threads.getCurrentThreadCpuTime() - start);
    }

    /**
     * Measures the heap that the index needs for each key of a large db, besides the key itself.
     */
    private static void indexBytes(Path db) {
        Backend backend =
                Backend.open(Disk.real(), db, Options.DEFAULTS, BackendOptions.defaults());
        long before = heapBytes();
        Mvcc mvcc = Mvcc.open(backend, Lessor.open(backend, 1, System::nanoTime));
        long after = heapBytes();
        long keys = mvcc.keys();
        print("storage.index", "bytes per key", (after - before) / (double) keys - Long.BYTES);
        backend.close();
    }

    private static long heapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}

package io.jarnetes.benchmarks;

import com.google.protobuf.ByteString;
import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Measures how fast both sides start with a db of 1 GiB and a million keys, and how much memory
 * they need.
 */
final class LargeDb {
    private static final int VALUE_BYTES = 960;
    private static final String DB = "m0/member/snap/db";
    private static final long SETTLE_MILLIS = 2_000;

    private final Run run;
    private final int keyCount;
    private final Contender ours;

    LargeDb(Run run) {
        this.run = run;
        keyCount = run.size(1_000_000, 1_000_000, Workload.KEYS);
        Contender etcd = run.programs().ours("etcd");
        // Both sides can read this version's format.
        ours =
                new Contender(
                        etcd.name(), Processes.plus(etcd.command(), "--cluster-compatibility=3.5"));
    }

    Path prepare() throws IOException, InterruptedException {
        return Folders.once(
                run.programs().cache().resolve("large-" + keyCount + "-" + VALUE_BYTES),
                this::fill);
    }

    /** Runs both sides on copies of one directory that ours has written. */
    void run() throws IOException, InterruptedException {
        Contender theirs = run.programs().theirs("etcd");
        int rounds = run.rounds(3, 1);
        String method =
                "The start of one member with %,d keys of %d bytes. Rounds: %d."
                        .formatted(keyCount, VALUE_BYTES, rounds);
        run.measure(
                Section.LARGE,
                theirs.name(),
                method,
                figures -> {
                    Path mine = Folders.copy(prepare(), run.work().resolve("large-ours"));
                    Path other = Folders.copy(prepare(), run.work().resolve("large-theirs"));
                    for (int round = 0; round < rounds; round++) {
                        start(figures, ours, mine, true);
                        start(figures, theirs, other, false);
                    }
                });
    }

    /**
     * Lets a member create a directory, then writes a million keys directly into its db. Writing
     * them through the server would also fill the log, which takes minutes and doesn't matter for
     * the start.
     */
    private void fill(Path folder) throws IOException, InterruptedException {
        try (Fleet fleet = Fleet.start(ours, folder, 1, run.loops(), StorageBench.FLAGS)) {
            fleet.stop();
        }
        byte[] value = Workload.value(new SplittableRandom(2), VALUE_BYTES).toByteArray();
        try (Backend backend =
                Backend.open(
                        Disk.real(),
                        folder.resolve(DB),
                        Options.DEFAULTS,
                        BackendOptions.defaults())) {
            Mvcc mvcc = Mvcc.open(backend, Lessor.open(backend, 1, System::nanoTime));
            for (long i = 0; i < keyCount; i++) {
                // In scattered order, as keys with hashed names arrive.
                mvcc.put(Workload.key(i * 7_919 % keyCount).toByteArray(), value, 0);
                if (i % BackendOptions.DEFAULT_BATCH_LIMIT == 0) {
                    backend.commit();
                }
            }
        }
    }

    private void start(Figures figures, Contender contender, Path folder, boolean our)
            throws IOException, InterruptedException {
        Progress.say(contender.name() + " starts on " + keyCount + " keys");
        try (Fleet fleet = Fleet.launchAll(contender, folder, 1, run.loops(), StorageBench.FLAGS)) {
            FirstAnswers answers = FirstAnswers.await(fleet);
            figures.add("storage.large.start", "ms", our, answers.linearizable());
            figures.add("storage.large.start.serializable", "ms", our, answers.serializable());
            figures.add("storage.large.start.health", "ms", our, answers.health());
            TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
            requireAllKeys(fleet);
            figures.add("storage.large.rss", "MiB", our, fleet.rssMib());
            fleet.stop();
        }
    }

    private void requireAllKeys(Fleet fleet) throws InterruptedException {
        ByteString all = ByteString.copyFrom(new byte[1]);
        RangeRequest count =
                RangeRequest.newBuilder().setKey(all).setRangeEnd(all).setCountOnly(true).build();
        long keys = fleet.ask(0, c -> KVGrpc.newBlockingStub(c).range(count).getCount());
        if (keys != keyCount) {
            throw new IllegalStateException(
                    fleet.contender().name() + " has " + keys + " keys of " + keyCount);
        }
    }
}

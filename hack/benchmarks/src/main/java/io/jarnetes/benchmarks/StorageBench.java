package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DefragmentRequest;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * {@code hack/bench storage}: measures the start with a large db, and requests during compaction
 * and defragmentation.
 */
final class StorageBench {
    private static final int CLIENTS = 100;
    // Values have 256 bytes, and most keys exist, so a range has about a megabyte.
    private static final int RANGE_KEYS = 4_300;

    static final List<String> FLAGS = List.of("--quota-backend-bytes=8589934592");

    private final Run run;
    private final int rounds;
    private final int millis;
    private final int revisions;

    StorageBench(Run run) {
        this.run = run;
        rounds = run.rounds(3, 2);
        millis = run.size(2_500, 1_000, 200);
        revisions = run.size(400_000, 200_000, 2_000);
    }

    void run() throws IOException, InterruptedException {
        new LargeDb(run).run();
        if (!run.wants(Section.RANGES, Section.MAINTENANCE)) {
            return;
        }
        try (Fleet ours = start(run.programs().ours("etcd"), "ours");
                Fleet theirs = start(run.programs().theirs("etcd"), "theirs")) {
            String peer = theirs.contender().name();
            String method =
                    "One member, after %,d puts. Rounds: %d of %,d ms, in turn."
                            .formatted(revisions, rounds, millis);
            run.measure(
                    Section.RANGES,
                    peer,
                    method,
                    figures -> {
                        for (int round = 0; round < rounds; round++) {
                            ranges(figures, ours, true);
                            ranges(figures, theirs, false);
                        }
                    });
            run.measure(
                    Section.MAINTENANCE,
                    peer,
                    method + " Each has a compaction, and one defragmentation follows.",
                    figures -> {
                        for (int round = 0; round < rounds; round++) {
                            compaction(figures, ours, "ours");
                            compaction(figures, theirs, "theirs");
                        }
                        defragmentation(figures, ours, true);
                        defragmentation(figures, theirs, false);
                    });
        }
    }

    private Fleet start(Contender contender, String side) throws IOException, InterruptedException {
        Fleet fleet = Fleet.start(contender, run.work().resolve(side), 1, run.loops(), FLAGS);
        try (Connections all = fleet.connect(10)) {
            Load.run(Workload.put(), all, CLIENTS, revisions);
        }
        reads(fleet, stretch());
        return fleet;
    }

    /** Measures single gets and ranges of a megabyte, for keys that are in the db file. */
    private void ranges(Figures figures, Fleet fleet, boolean our) throws InterruptedException {
        add(figures, "storage.range.one", our, reads(fleet, stretch()));
        Sample mebibytes = sample(fleet, Workload.range(RANGE_KEYS), 8, stretch());
        add(figures, "storage.range.mebibyte", our, mebibytes);
    }

    private static void add(Figures figures, String name, boolean our, Sample sample) {
        figures.add(name + ".rate", "/s", our, sample.rate());
        figures.add(name + ".cpu", "µs", our, sample.cpu());
    }

    private void compaction(Figures figures, Fleet fleet, String side) throws InterruptedException {
        Figures own = figures.besideItself(side + " without a compaction");
        String name = "storage.compaction.put.p99." + side;
        own.add(name, "ms", false, puts(fleet, stretch()).p99());
        own.add(name, "ms", true, puts(fleet, () -> compact(fleet)).p99());
    }

    private static void defragmentation(Figures figures, Fleet fleet, boolean our)
            throws InterruptedException {
        Sample reads = reads(fleet, () -> defragment(fleet));
        figures.add("storage.defragment.get.longest", "ms", our, reads.longest());
        figures.add("storage.defragment.get.rate", "/s", our, reads.rate());
    }

    private Load.Stretch stretch() {
        return () -> TimeUnit.MILLISECONDS.sleep(millis);
    }

    private static Sample puts(Fleet fleet, Load.Stretch stretch) throws InterruptedException {
        return sample(fleet, Workload.put(), CLIENTS, stretch);
    }

    private static Sample reads(Fleet fleet, Load.Stretch stretch) throws InterruptedException {
        return sample(fleet, Workload.get(true), CLIENTS, stretch);
    }

    private static Sample sample(Fleet fleet, Workload workload, int clients, Load.Stretch stretch)
            throws InterruptedException {
        try (Connections all = fleet.connect(Math.min(clients, 10));
                Load load = Load.start(workload, all, clients)) {
            TimeUnit.MILLISECONDS.sleep(300);
            return load.measure(stretch, fleet::cpuMicros);
        }
    }

    private static void compact(Fleet fleet) throws InterruptedException {
        fleet.ask(
                0,
                channel -> {
                    var kv = KVGrpc.newBlockingStub(channel);
                    long revision =
                            kv.range(RangeRequest.newBuilder().setKey(Workload.key(0)).build())
                                    .getHeader()
                                    .getRevision();
                    return kv.compact(
                            CompactionRequest.newBuilder()
                                    .setRevision(revision)
                                    .setPhysical(true)
                                    .build());
                });
    }

    private static void defragment(Fleet fleet) throws InterruptedException {
        fleet.ask(
                0,
                channel ->
                        MaintenanceGrpc.newBlockingStub(channel)
                                .defragment(DefragmentRequest.getDefaultInstance()));
    }
}

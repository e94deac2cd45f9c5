package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.apiserver.ApiSession;
import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.HeapHistogram;
import io.jarnetes.benchmarks.measure.Options;
import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * {@code hack/bench churn}: whether a cluster levels off while objects with ever new names come and
 * go. The run is divided into periods. Each plays some rounds, and measures once they have ended.
 */
public final class ChurnBench {
    private static final int MEMBERS = 3;
    private static final int NODES = 2;
    private static final int ROUNDS_PER_MINUTE = 5;
    private static final int FEWEST_PERIODS = 6;

    /** etcd keeps five files of 64 MB that its snapshot covers, the current one, and a spare. */
    private static final double WAL_BOUND_MIB = MEMBERS * 7 * 64e6 / (1 << 20);

    private final Run run;
    private final int minutes;
    private final int periods;
    private final long periodNanos;
    private final int roundsPerPeriod;
    private int rounds;

    private record Reading(
            HeapHistogram heap, long threads, long descriptors, double diskMib, double walMib) {}

    public ChurnBench(Run run) {
        this.run = run;
        minutes = minutes(run.options());
        periods = Math.max(FEWEST_PERIODS, minutes);
        periodNanos = TimeUnit.MINUTES.toNanos(minutes) / periods;
        int rate = run.options().number("--rate", ROUNDS_PER_MINUTE);
        roundsPerPeriod = Math.max(1, (int) ((long) rate * minutes / periods));
    }

    /** How long the churn lasts. */
    public static int minutes(Options options) {
        return options.number("--minutes", options.size(60, 6, 1));
    }

    public void run() throws IOException, InterruptedException {
        String method =
                """
                `up` with three members runs for %d minutes, and plays %,d rounds. Each round has a new name
                for its namespace, CRD, Deployment with a rollout, StatefulSet with a volume, Job, Service,
                PodDisruptionBudget, ResourceQuota and RoleBinding. It watches them on a new connection, and
                deletes them. The process is measured %d times, between rounds. **A figure has levelled off if
                its last third is within the limit of its middle third.** `heap` is what survives a full
                collection, and `disk` is the data directory without the WAL. The WAL grows until etcd deletes
                its first file, which takes longer at this pace, so it is compared with its bound.
                """
                        .formatted(minutes, periods * roundsPerPeriod, periods);
        run.measure(Section.CHURN, "", method, this::measure);
    }

    private void measure(Figures figures) throws IOException, InterruptedException {
        try (RenewableCluster cluster = new RenewableCluster(run, MEMBERS, NODES)) {
            cluster.start();
            List<Reading> readings = new ArrayList<>();
            Figures thirds = figures.besideItself("ours in the middle third");
            for (int period = 0; period < periods; period++) {
                long began = System.nanoTime();
                double cpuBefore = cluster.cpuMillis();
                play(cluster, began);
                Reading now = read(cluster);
                readings.add(now);
                TimeUnit.NANOSECONDS.sleep(began + periodNanos - System.nanoTime());
                double cpu = (cluster.cpuMillis() - cpuBefore) * 1e8 / (System.nanoTime() - began);
                say(now, cpu);
                if (period >= periods / 3) {
                    add(thirds, period >= periods * 2 / 3, now, cpu);
                }
            }
            Figures bounded = figures.besideItself("its bound");
            bounded.add("churn.wal", "MiB", true, readings.getLast().walMib);
            bounded.add("churn.wal", "MiB", false, WAL_BOUND_MIB);
            sayGains(readings);
        }
    }

    /** Begins rounds at a steady pace in the first half of the period, and waits for their end. */
    private void play(RenewableCluster cluster, long began)
            throws IOException, InterruptedException {
        List<Future<?>> playing = new ArrayList<>();
        for (int i = 0; i < roundsPerPeriod; i++) {
            long due = began + periodNanos / 2 / roundsPerPeriod * i;
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            int number = ++rounds;
            FutureTask<Boolean> round =
                    new FutureTask<>(() -> {
                        try (ApiSession api = cluster.session()) {
                            new ChurnRound(cluster, api, number).run();
                            return true;
                        }
                    });
            playing.add(round);
            Thread.startVirtualThread(round);
        }
        try {
            for (Future<?> round : playing) {
                round.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("a round has failed", e.getCause());
        }
    }

    private static Reading read(RenewableCluster cluster) throws IOException, InterruptedException {
        Path data = cluster.folder.resolve("data");
        return new Reading(
                cluster.liveHeap(),
                Proc.count(cluster.lastPid(), "task"),
                Proc.count(cluster.lastPid(), "fd"),
                Folders.mib(data, file -> !isWal(file)),
                Folders.mib(data, ChurnBench::isWal));
    }

    private static boolean isWal(Path file) {
        return file.endsWith(Path.of("member", "wal").resolve(file.getFileName()));
    }

    private static void add(Figures figures, boolean late, Reading now, double cpuPercent) {
        figures.add("churn.heap", "MiB", late, now.heap.mib());
        figures.add("churn.threads", "threads", late, (double) now.threads);
        figures.add("churn.descriptors", "files", late, (double) now.descriptors);
        figures.add("churn.disk", "MiB", late, now.diskMib);
        figures.add("churn.cpu", "% of a core", late, cpuPercent);
    }

    private void say(Reading now, double cpuPercent) {
        Progress.say(
                "churn: %d rounds, heap %.1f MiB, %d threads, %d descriptors, disk %.1f MiB, WAL %.0f MiB, CPU %.0f%%"
                        .formatted(
                                rounds,
                                now.heap.mib(),
                                now.threads,
                                now.descriptors,
                                now.diskMib,
                                now.walMib,
                                cpuPercent));
    }

    /** Helps to find a leak: it adds at least one object for every round. */
    private void sayGains(List<Reading> readings) {
        int late = periods - periods * 2 / 3;
        int least = late * roundsPerPeriod;
        HeapHistogram before = readings.get(periods - late - 1).heap;
        Progress.say(
                "churn: classes that gained objects with each of the last %d rounds:\n%s"
                        .formatted(
                                least,
                                String.join(
                                        "\n", readings.getLast().heap.gainsSince(before, least))));
    }
}

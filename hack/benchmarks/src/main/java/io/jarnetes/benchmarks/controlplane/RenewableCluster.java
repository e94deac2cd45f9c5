package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.base.FreePorts;
import io.jarnetes.benchmarks.apiserver.ApiCrowd;
import io.jarnetes.benchmarks.apiserver.ApiSession;
import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.HeapHistogram;
import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** {@code up} in a JVM that can replace it with an empty one, and keeps its compiled code. */
final class RenewableCluster extends Cluster {
    private static final long QUIET_MILLIS = 200;
    private static final double QUIET_CPU_MICROS = 40_000;
    private static final int QUIET_TRIES = 25;

    private final int port = FreePorts.take(1).getFirst();
    private @Nullable Path log;
    private int starts;

    /** What is measured. */
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    RenewableCluster(Run run, int nodes) throws IOException {
        this(run, 1, nodes);
    }

    RenewableCluster(Run run, int members, int nodes) throws IOException {
        super(run, Files.createTempDirectory(run.work(), "cluster"), members, nodes);
    }

    /** Starts an empty control plane, instead of the running one if there is one. */
    @Override
    double start() throws IOException, InterruptedException {
        long began = System.nanoTime();
        if (log == null) {
            log = spawn("up", command());
        } else {
            sendLine();
            awaitLines(log, "\nended\n");
            Folders.delete(folder.resolve("data"));
            sendLine();
        }
        starts++;
        awaitLines(log, "\nready in");
        return Processes.millisSince(began);
    }

    private List<String> command() throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(run.programs().javaFor("up"));
        // The time of a compiler thread that has ended couldn't be told from the others' time.
        words.add("-XX:-UseDynamicNumberOfCompilerThreads");
        // Otherwise a full collection leaves some garbage in place, which would count as live.
        words.add("-XX:MarkSweepDeadRatio=0");
        words.addAll(
                List.of(
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        run.programs().jar().toString(),
                        "io.jarnetes.launcher.Repeater"));
        up().stream().skip(1).forEach(words::add);
        words.add("--apiserver-port=" + port);
        return words;
    }

    private void awaitLines(Path file, String words) throws IOException, InterruptedException {
        await(words.strip(), 50, () -> read(file).split(words, -1).length > starts);
    }

    ApiCrowd crowd() throws IOException, InterruptedException {
        return new ApiCrowd(run.loops(), folder.resolve("data/pki"), port);
    }

    ApiSession session() throws IOException, InterruptedException {
        return new ApiSession(run.loops(), folder.resolve("data/pki"), port);
    }

    HeapHistogram liveHeap() throws IOException, InterruptedException {
        quietCpuMicros();
        return HeapHistogram.of(lastPid());
    }

    double liveHeapKib() throws IOException, InterruptedException {
        return liveHeap().mib() * 1024;
    }

    /** The CPU time of the work and of what it leaves to do, without the compilers' time. */
    double cpuMicrosOf(Work work) throws IOException, InterruptedException {
        // This collects the garbage of earlier work.
        liveHeapKib();
        double before = quietCpuMicros();
        work.run();
        return quietCpuMicros() - before;
    }

    /** Waits until the process is about idle, but at most five seconds. */
    private double quietCpuMicros() throws IOException, InterruptedException {
        double now = Proc.cpuMicrosWithoutCompilers(lastPid());
        for (int i = 0; i < QUIET_TRIES; i++) {
            double before = now;
            TimeUnit.MILLISECONDS.sleep(QUIET_MILLIS);
            now = Proc.cpuMicrosWithoutCompilers(lastPid());
            if (now - before <= QUIET_CPU_MICROS) {
                break;
            }
        }
        return now;
    }
}

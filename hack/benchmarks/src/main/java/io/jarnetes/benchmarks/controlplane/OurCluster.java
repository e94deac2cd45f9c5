package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import java.io.IOException;
import java.nio.file.Path;

/** {@code up}: everything in one process. */
final class OurCluster extends Cluster {
    private final boolean our;

    /**
     * @param our false for the earlier commit
     */
    OurCluster(Run run, Path folder, boolean our, int members, int nodes) throws IOException {
        super(run, folder, members, nodes);
        this.our = our;
    }

    @Override
    boolean our() {
        return our;
    }

    @Override
    double start() throws IOException, InterruptedException {
        long began = System.nanoTime();
        awaitLine(
                spawn("up", our ? up() : up(run.programs().earlier().program("up"))), "\nready in");
        return Processes.millisSince(began);
    }
}

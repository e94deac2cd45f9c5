package io.jarnetes.bench.controlplane;

import io.jarnetes.bench.measure.Processes;
import io.jarnetes.bench.measure.Run;
import java.io.IOException;
import java.nio.file.Path;

/** {@code up}: everything in one process. */
final class OurCluster extends Cluster {
    OurCluster(Run run, Path folder, int members, int nodes) throws IOException {
        super(run, folder, members, nodes);
    }

    @Override
    double start() throws IOException, InterruptedException {
        long began = System.nanoTime();
        awaitLine(spawn("up", up()), "\nready in");
        return Processes.millisSince(began);
    }
}

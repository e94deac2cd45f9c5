package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.FirstSeconds;
import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code hack/bench first-seconds etcd}: the puts of a member that has just started. */
final class FirstPuts {
    private static final int CONNECTIONS = 10;
    private static final int CLIENTS = 100;

    private FirstPuts() {}

    static void run(Run run) throws IOException, InterruptedException {
        FirstSeconds.compare(
                run,
                Section.FIRST_PUTS,
                "etcd",
                "first.etcd.put",
                "Puts of " + CLIENTS + " clients to one member",
                (contender, millis) -> measure(run, contender, millis));
    }

    private static Sample measure(Run run, Contender contender, long millis)
            throws IOException, InterruptedException {
        Path folder = run.work().resolve("member");
        try (Fleet member = Fleet.start(contender, folder, 1, run.loops(), List.of());
                Connections connections = member.connect(CONNECTIONS);
                Load load = Load.start(Workload.put(), connections, CLIENTS)) {
            return load.measure(millis, member::cpuMicros);
        } finally {
            Folders.delete(folder);
        }
    }
}

package io.jarnetes.bench;

import io.jarnetes.bench.measure.Figures;
import io.jarnetes.bench.measure.FirstSeconds;
import io.jarnetes.bench.measure.Make;
import io.jarnetes.bench.measure.Sample;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code hack/bench first-seconds etcd}: the puts of a member that has just started. */
final class FirstPuts {
    private static final int CONNECTIONS = 10;
    private static final int CLIENTS = 100;

    private final Figures figures;
    private final Path folder;
    private final EventLoopGroup loops;

    FirstPuts(Figures figures, Path work, EventLoopGroup loops) {
        this.figures = figures;
        this.folder = work.resolve("member");
        this.loops = loops;
    }

    void run(Make ours, Make theirs) throws IOException, InterruptedException {
        FirstSeconds.compare(figures, "first.etcd.put", ours, List.of(theirs), this::measure);
    }

    private Sample measure(Make make) throws IOException, InterruptedException {
        try (Fleet member = Fleet.start(make, folder, 1, loops, List.of());
                Connections connections = member.connect(CONNECTIONS);
                Load load = Load.start(Workload.put(), connections, CLIENTS)) {
            return load.measure(FirstSeconds.MILLIS, member::cpuMicros);
        } finally {
            Main.delete(folder);
        }
    }
}

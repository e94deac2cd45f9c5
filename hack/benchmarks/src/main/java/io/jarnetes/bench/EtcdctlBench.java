package io.jarnetes.bench;

import io.jarnetes.bench.measure.Contender;
import io.jarnetes.bench.measure.Processes;
import io.jarnetes.bench.measure.Run;
import io.jarnetes.bench.report.Section;
import java.io.IOException;
import java.util.List;

/** {@code hack/bench etcdctl}: how long one call takes. */
final class EtcdctlBench {
    private EtcdctlBench() {}

    static void run(Run run) throws IOException, InterruptedException {
        Contender etcd = run.programs().theirs("etcd");
        String ours = run.programs().cache().resolve("bin/etcdctl").toString();
        String theirs =
                run.programs().against()
                        ? run.programs().earlier().top().resolve("bin/etcdctl").toString()
                        : run.programs().upstream("etcdctl");
        int rounds = run.rounds(20, 20);
        String method = "`etcdctl get foo`, until the process ends. Rounds: " + rounds + ".";
        run.measure(
                Section.ETCDCTL,
                etcd.name(),
                method,
                figures -> {
                    try (Fleet member = Fleet.start(etcd, run.work(), 1, run.loops(), List.of())) {
                        String endpoint =
                                "--endpoints=http://127.0.0.1:" + member.ports().getFirst();
                        Processes.output(List.of(theirs, endpoint, "put", "foo", "bar"));
                        get(ours, endpoint);
                        for (int round = 0; round < rounds; round++) {
                            figures.add("etcdctl.get", "ms", true, get(ours, endpoint));
                            figures.add("etcdctl.get", "ms", false, get(theirs, endpoint));
                        }
                    }
                });
    }

    private static double get(String etcdctl, String endpoint)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        String said =
                Processes.output(List.of(etcdctl, endpoint, "get", "foo", "--print-value-only"));
        if (!said.endsWith("bar")) {
            throw new IllegalStateException(etcdctl + " said " + said);
        }
        return Processes.millisSince(began);
    }
}

package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One step of hack/benchmarks/etcdload, whose clients use etcd's Go library.
 *
 * @param clientCpu the load program's own CPU time for each operation, in microseconds
 */
record GoLoad(Sample sample, double clientCpu) {
    static final int CLIENTS = 100;
    static final int CONNECTIONS = 12;

    static GoLoad run(Run run, Fleet fleet, String operation, int clients, int millis)
            throws IOException, InterruptedException {
        double before = fleet.cpuMicros();
        String output =
                Processes.output(
                        List.of(
                                run.programs().tool("etcdload"),
                                "-endpoints=" + fleet.endpoints(),
                                "-clients=" + clients,
                                "-connections=" + Math.min(clients, CONNECTIONS),
                                operation + "=" + millis + "ms"));
        double cpu = (fleet.cpuMicros() - before) / field(output, "count");
        return new GoLoad(
                new Sample(
                        field(output, "rate"),
                        field(output, "p50"),
                        field(output, "p99"),
                        field(output, "longest"),
                        cpu),
                field(output, "cpu"));
    }

    private static double field(String output, String name) throws IOException {
        Matcher found = Pattern.compile(" " + name + "=([0-9.]+)").matcher(output);
        if (!found.find()) {
            throw new IOException("etcdload has printed no " + name + ": " + output);
        }
        return Double.parseDouble(found.group(1));
    }
}

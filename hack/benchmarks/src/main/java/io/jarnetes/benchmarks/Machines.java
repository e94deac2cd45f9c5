package io.jarnetes.benchmarks;

import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Programs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Network namespaces that are some time apart (hack/benchmarks/relay). A server's ports are on
 * loopback in all of them, and in the namespace of this process.
 */
final class Machines implements AutoCloseable {
    private final Process relay;
    private final List<String> threads;

    /**
     * @param ports for each machine, those on which its server will listen
     */
    Machines(Programs programs, int roundTripMillis, List<List<Integer>> ports) throws IOException {
        List<String> words =
                new ArrayList<>(List.of(programs.tool("relay"), roundTripMillis + "ms"));
        for (List<Integer> own : ports) {
            words.add(own.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        relay = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        threads = List.of(readLine().split(" ", -1));
    }

    /** The same program, started on one of the machines. */
    Contender on(int machine, Contender program) {
        List<String> enter =
                List.of(
                        "nsenter",
                        "--target=" + threads.get(machine),
                        "--user",
                        "--net",
                        "--preserve-credentials");
        return new Contender(
                program.name(), Processes.plus(enter, program.command().toArray(String[]::new)));
    }

    /** The median round trip between two machines since the last call. */
    double roundTripMillis() throws IOException {
        relay.getOutputStream().write('\n');
        relay.getOutputStream().flush();
        return Double.parseDouble(readLine());
    }

    private String readLine() throws IOException {
        String line = relay.inputReader().readLine();
        if (line == null) {
            throw new IOException("the relay has ended, for the reason above");
        }
        return line;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        relay.getOutputStream().close();
        relay.waitFor();
    }
}

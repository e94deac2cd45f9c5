package io.jarnetes.benchmarks.controlplane;

import java.util.List;
import java.util.stream.Stream;

/**
 * Turns the output of {@code up --print-commands} into arguments for upstream's programs.
 *
 * @param printed standard output and error, with no spaces inside arguments
 */
record UpstreamCommands(String printed) {
    private static final String NO_RATE_LIMIT = " --kube-api-qps=10000 --kube-api-burst=10000";

    /** The arguments for each process of a program. */
    List<List<String>> of(String program) {
        String name = " " + program + " ";
        return printed.lines()
                .filter(line -> !line.startsWith("#") && line.contains(name))
                .map(line ->
                        line.substring(line.lastIndexOf(name) + name.length()) + additions(program))
                .map(line ->
                        Stream.of(line.replace("'", "").split(" "))
                                .filter(word -> !onlyOurs(program, word))
                                .toList())
                .toList();
    }

    private boolean onlyOurs(String program, String word) {
        String note = "# only in Jarnetes: " + program + " " + word.split("=", 2)[0];
        return (printed + "\n").contains(note + "\n");
    }

    private static String additions(String program) {
        return switch (program) {
            // Upstream refuses to publish a loopback address as the endpoint of its Service.
            case "kube-apiserver" ->
                    " --advertise-address=127.0.0.1 --endpoint-reconciler-type=none";
            // By default it would create a folder in /usr.
            case "kube-controller-manager" -> NO_RATE_LIMIT + " --flex-volume-plugin-dir=plugins";
            case "kube-scheduler" -> NO_RATE_LIMIT;
            default -> "";
        };
    }

    int apiserverPort() {
        return of("kube-apiserver").getFirst().stream()
                .filter(word -> word.startsWith("--secure-port="))
                .map(word -> Integer.parseInt(word.split("=", 2)[1]))
                .findFirst()
                .orElseThrow();
    }
}

package io.jarnetes.tests.kubernetes.faults;

import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The commands that start the programs under test.
 *
 * @param jarnetes runs each program that isn't replaced
 * @param replaced commands by the programs' names
 */
record Programs(List<String> jarnetes, Map<String, List<String>> replaced) {
    static final String OURS = "ours";

    /** A killed JVM would leave its performance data in /tmp. */
    static final List<String> JVM_FLAGS = List.of("-XX:-UsePerfData");

    /**
     * @param choice {@link #OURS}, "upstream", the title of a {@link PlantedBug}, or a jar
     */
    static Programs of(String choice, Path data) throws IOException, ClassNotFoundException {
        List<String> flags = new ArrayList<>(JVM_FLAGS);
        flags.add("-Djava.io.tmpdir=" + data);
        List<String> ours = JavaCommand.ofJar(flags);
        for (PlantedBug bug : PlantedBug.values()) {
            if (bug.title().equals(choice)) {
                return new Programs(ours, Map.of("kube-apiserver", bug.apiServer(flags, data)));
            }
        }
        return switch (choice) {
            case OURS -> new Programs(ours, Map.of());
            case "upstream" -> new Programs(ours, upstream(data));
            default -> new Programs(jar(flags, Path.of(choice)), Map.of());
        };
    }

    private static List<String> jar(List<String> flags, Path file) throws IOException {
        List<String> command = JavaCommand.fromClassPath(flags, "io.jarnetes.Main");
        command.set(command.indexOf("-cp") + 1, file.toRealPath().toString());
        return command;
    }

    private static Map<String, List<String>> upstream(Path data) {
        String folder = UpstreamPrograms.path(UpstreamPrograms.KUBERNETES) + "/";
        return Map.of(
                "etcd",
                List.of(UpstreamPrograms.etcd("3.5.30", "etcd").toString()),
                "kube-apiserver",
                List.of(folder + "kube-apiserver"),
                "kube-controller-manager",
                // It would create a folder in /usr.
                List.of(folder + "kube-controller-manager", "--flex-volume-plugin-dir=" + data),
                "kube-scheduler",
                List.of(folder + "kube-scheduler"));
    }

    /** Only our own programs promise to find the healthy members. */
    boolean safetyOnly() {
        return !replaced.isEmpty();
    }

    /**
     * @param arguments separated by white space
     */
    List<String> command(String program, String arguments) {
        List<String> command = new ArrayList<>(replaced.getOrDefault(program, jarnetes));
        if (!replaced.containsKey(program)) {
            command.add(program);
        }
        command.addAll(List.of(arguments.strip().split("\\s+")));
        return command;
    }
}

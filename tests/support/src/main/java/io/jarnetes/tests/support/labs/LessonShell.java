package io.jarnetes.tests.support.labs;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Bundle;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the commands of a lesson in one shell, with free ports in place of the page's. */
public final class LessonShell {

    /**
     * The ports on the pages: those of etcd's members, of their peers, and of the kube programs.
     */
    public static final List<String> PORTS =
            List.of(
                    "2379", "2380", "2381", "2382", "2383", "12379", "12380", "12381", "12382",
                    "12383", "6443", "6444", "10257", "10259");

    private static final int LIMIT_SECONDS = 400;

    private static final String END = "\nprintf '\\001\\n'\n";

    private final Path folder;
    private final Map<String, String> ports;

    /**
     * @param folder the shell's home
     * @param ports the actual port for each of {@link #PORTS}
     */
    private LessonShell(Path folder, Map<String, String> ports) {
        this.folder = folder;
        this.ports = ports;
    }

    public static LessonShell onTestPorts(Path folder) throws IOException {
        Map<String, String> ports = new HashMap<>();
        List<Integer> free = TestPorts.take(PORTS.size());
        for (int i = 0; i < PORTS.size(); i++) {
            ports.put(PORTS.get(i), String.valueOf(free.get(i)));
        }
        return new LessonShell(folder, ports);
    }

    public static LessonShell onThePagesPorts(Path folder) {
        return new LessonShell(
                folder, PORTS.stream().collect(Collectors.toMap(port -> port, port -> port)));
    }

    /**
     * Installs the programs that the pages use: those of the package, if they are trained already.
     */
    public static void install(Path programs) {
        Path hack = Checkout.path("hack");
        String link = "mkdir -p %1$s && ln -sf %2$s/bin/* %1$s";
        String command =
                Bundle.find()
                        .map(bundle -> link.formatted(programs, bundle.folder()))
                        .orElse(hack + "/install " + programs);
        Tools.of(Map.of("JARNETES_TRAINING", "off")).patient().ok(command);
    }

    String port(String onThePage) {
        return ports.getOrDefault(onThePage, onThePage);
    }

    /** Adds a script to a folder in the shell's PATH. */
    public void program(String name, String text) throws IOException {
        Path file = Files.createDirectories(folder.resolve("bin")).resolve(name);
        Files.writeString(file, replaced(text, ports));
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    /**
     * Runs the commands and returns the output of each, with the page's ports. Background processes
     * are killed at the end.
     *
     * @param programs the folder of Jarnetes' programs
     * @param variables to add to the environment
     */
    public List<List<String>> type(
            List<String> commands, Path programs, Map<String, String> variables)
            throws IOException {
        return run(replaced(script(commands), ports), commands, "", programs, variables);
    }

    /**
     * Like {@link #type}, in namespaces where all ports are free and nothing else is reachable.
     * Detached processes end with the shell too.
     *
     * @param network the machine's address with a prefix length; all of that network is local
     */
    public List<List<String>> typeIsolated(
            String network, List<String> commands, Path programs, Map<String, String> variables)
            throws IOException {
        // The `exit` keeps bash as process 1, which reaps the detached processes.
        String prefix =
                """
                unshare --map-root-user --net --pid --fork --kill-child --mount-proc bash -ec '
                  PATH=$PATH:/usr/sbin:/sbin; ip link set lo up; ip address add %s dev lo
                  "$@"; exit' bash\
                """
                        .formatted(network);
        return run(replaced(script(commands), ports), commands, prefix, programs, variables);
    }

    /** Like {@link #type}, for a student who begins at the top of their clone. */
    public List<List<String>> typeOnTheHost(List<String> commands, Student student)
            throws IOException {
        return run(student, replaced(script(commands), ports), commands);
    }

    /**
     * Runs the first command on the host, and all others in the tools' shell of the lab in whose
     * folder it ends. The page's ports are right there, whichever the host has.
     */
    public List<List<String>> typeInTheToolsShell(List<String> commands, Student student)
            throws IOException {
        Path inside = folder.resolve("inside");
        Files.writeString(inside, "exec 2>&1\n" + script(commands.subList(1, commands.size())));
        String tools =
                "docker compose run --rm -T -e ETCDCTL_COMMAND_TIMEOUT -e ETCDCTL_DIAL_TIMEOUT"
                        + " tools bash -c \"$(cat %s)\"\n".formatted(inside);
        return run(student, script(commands.subList(0, 1)) + tools, commands);
    }

    private static String script(List<String> commands) {
        return String.join(END, commands) + END;
    }

    private List<List<String>> run(Student student, String text, List<String> commands)
            throws IOException {
        Map<String, String> variables = new HashMap<>(student.variables());
        WorkshopPorts.VARIABLES.forEach(
                (port, names) -> names.forEach(name -> variables.put(name, port(port))));
        String atTheTop = "cd " + student.checkout() + "\n" + text;
        return run(atTheTop, commands, student.prefix(), student.programs(), variables);
    }

    /**
     * @param commands those in the text
     * @param prefix words before the shell's own, to run it as another user or in namespaces
     */
    private List<List<String>> run(
            String text,
            List<String> commands,
            String prefix,
            Path programs,
            Map<String, String> variables)
            throws IOException {
        Path script = folder.resolve("script");
        Files.writeString(script, "trap 'kill -KILL 0' EXIT\n" + text);
        // The shell must not find any other etcd or control plane than those that a page starts.
        Map<String, String> env = new HashMap<>(variables);
        env.put("JARNETES_TRAINING", "off");
        env.put("HOME", folder.toString());
        env.put("KUBECONFIG", folder.resolve("none").toString());
        env.put("ETCDCTL_ENDPOINTS", "http://127.0.0.1:" + port("2379"));
        env.put("ETCDCTL_COMMAND_TIMEOUT", "60s");
        env.put("ETCDCTL_DIAL_TIMEOUT", "60s");
        String output =
                Tools.of(env)
                        .patient()
                        .run(
                                "export PATH=%s:%s:$PATH; cd; %s timeout -s KILL %d bash %s"
                                        .formatted(
                                                folder.resolve("bin"),
                                                programs,
                                                prefix,
                                                LIMIT_SECONDS,
                                                script))
                        .output();
        Map<String, String> back = new HashMap<>();
        ports.forEach((documented, free) -> back.put(free, documented));
        List<List<String>> outputs = new ArrayList<>();
        for (String part : replaced(output, back).split("\u0001\n", -1)) {
            outputs.add(part.lines().map(String::stripTrailing).toList());
        }
        // The summary of a test run has only a message's first lines.
        String last = commands.get(Math.min(outputs.size(), commands.size()) - 1);
        assertThat(outputs)
                .as(
                        "the shell ended or ran out of time in: %s\nlatest output first: %s",
                        last, outputs.reversed())
                .hasSize(commands.size() + 1);
        return outputs.subList(0, commands.size());
    }

    private static String replaced(String text, Map<String, String> ports) {
        return Pattern.compile("(?<![0-9.])[0-9]{4,5}(?![0-9])")
                .matcher(text)
                .replaceAll(port -> ports.getOrDefault(port.group(), port.group()));
    }
}

package io.jarnetes.tests.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.HealthCheck;
import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.UpstreamPrograms;
import io.jarnetes.tests.support.labs.Containers;
import io.jarnetes.tests.support.labs.LessonShell;
import io.jarnetes.tests.support.labs.SeedPlayer;
import io.jarnetes.tests.support.labs.TypedShell;
import io.jarnetes.tests.support.labs.WorkshopPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.containers.GenericContainer;

/**
 * Runs the commands of five texts that teach etcd, in order, with our programs and the labs of
 * {@code compose/}: their output must match upstream's. Of etcdctl's longer texts, only the
 * beginning is compared here, because {@code LabTranscriptTest} compares them completely.
 */
@Tag("labs")
class SeedsTest {

    /** Leaves out the data that a user's own runs of the labs have created. */
    private static final String COPY =
            """
            cd %s && tar -C "$OLDPWD/../../compose" --exclude=member --exclude=jarnetes-data \
              --exclude='*.key' --exclude='*.crt' --exclude='*.csr' --exclude='*.kubeconfig' \
              --exclude='*.db' -c . | tar -x\
            """;

    /** Stops labs before those whose networks they use. */
    private static final String REMOVE =
            """
            cd %s && for lab in 0[4-8]* */02* 02* */01* 0[0-3]* */00*; do
              (cd $lab && CERTS=. docker compose down --volumes)
            done\
            """;

    /** The version that the texts describe. */
    private static final Map<String, String> VERSION =
            Map.of(
                    "ETCDCTL_CLUSTER_COMPATIBILITY", "3.5",
                    "ETCD_CLUSTER_COMPATIBILITY", "3.5",
                    "ETCD_ENABLE_V2", "true");

    private static final List<String> HOST = List.of("bash", "--norc");

    @TempDir static Path dir;

    static Stream<Named<String>> textsWithLabs() {
        return Cases.of(
                Stream.of("workshop", "accidents", "upstream").map(name -> Named.of(name, name)));
    }

    /**
     * The labs publish ports on the host. The texts' own ports may be taken, so others replace
     * them.
     */
    @CaseTest
    @MethodSource("textsWithLabs")
    void onThisMachine(String name) throws IOException {
        Path labs = Files.createDirectories(dir.resolve(name));
        WorkshopPorts ports = WorkshopPorts.take();
        Map<String, String> env = new HashMap<>(VERSION);
        env.putAll(ports.variables());
        env.put("PATH", path(ports));
        try (TypedShell shell = new TypedShell(HOST, env)) {
            assertThat(shell.run(COPY.formatted(labs)).output()).isEmpty();
            // Removes docker's -t, since a test has no terminal.
            shell.run("docker() { local words=(\"$@\"); command docker \"${words[@]/#-it/-i}\"; }");
            try {
                SeedPlayer.play(name, shell, shell, ports);
            } finally {
                shell.run(REMOVE.formatted(labs));
                Containers.empty(labs);
            }
        }
    }

    private static String path(WorkshopPorts ports) throws IOException {
        Path bin = Files.createDirectories(dir.resolve("bin"));
        Path programs = dir.resolve("programs");
        LessonShell.install(programs);
        script(
                bin.resolve("etcdctl"),
                """
                case "${ETCDCTL_ENDPOINTS:-} $*" in
                  *127.0.0.1* | *endpoints*) ;;
                  *) set -- "$@" --endpoints=%s ;;
                esac
                exec %s/etcdctl "$@"
                """
                        .formatted(ports.real("127.0.0.1:2379"), programs));
        script(bin.resolve("sudo"), "exec \"$@\"\n");
        return String.join(
                ":",
                bin.toString(),
                programs.toString(),
                UpstreamPrograms.path("kubectl/usr/bin").toString(),
                System.getenv("PATH"));
    }

    private static void script(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/bash\n" + text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    /** Runs in a container, where the ports and folders of the texts are free. */
    @ParameterizedTest
    @ValueSource(strings = {"three-members", "tour", "configured", "deep-dive"})
    void inOneContainer(String name) throws IOException {
        try (GenericContainer<?> container = Containers.bash("exec sleep infinity")) {
            container
                    .withCreateContainerCmdModifier(create ->
                            create.withHealthcheck(new HealthCheck().withTest(List.of("NONE"))))
                    .start();
            String path = "PATH=/opt/jarnetes/bin:/usr/bin:/usr/sbin";
            List<String> bash =
                    List.of(
                            "docker",
                            "exec",
                            "-i",
                            container.getContainerId(),
                            "env",
                            path,
                            "bash",
                            "--norc");
            try (TypedShell shell = new TypedShell(bash, Map.of());
                    TypedShell host = new TypedShell(HOST, Map.of())) {
                VERSION.forEach((variable, value) -> shell.run("export " + variable + "=" + value));
                SeedPlayer.play(name, shell, host, WorkshopPorts.take());
            }
        }
    }
}

package io.jarnetes.tests.kubernetes.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** A student's commands on a teacher's challenge, from a shell that knows another cluster. */
@Tag("labs")
class ChallengeCommandsTest {

    private static final String DEFINITION =
            """
            topic: etcd
            level: 1
            cluster: {members: 1, nodes: 1}
            setup:
              - put: {key: /a, value: b}
              - %s
            goals: [{text: The key is gone., checks: [{key: {name: /a, absent: true}}]}]
            """;

    private static final String DIR = "jarnetes-challenges/mine";

    private static final String SHARED = "jarnetes-challenges/jarnetes.env";

    /** The variables of the first start, which must go on working, and another current folder. */
    private static final String CONNECTED = ". ./first.env; cd other; ";

    /** Another process may take a port while the challenge is stopped. */
    private static final String RECONNECTED = ". " + DIR + "/jarnetes.env; ";

    private static final String START = "challenge start mine --ephemeral-ports";

    @TempDir Path home;

    static Stream<Named<Consumer<ChallengeCommandsTest>>> journeys() {
        return Cases.of(
                Stream.of(
                        Named.of(
                                "continues after a kill",
                                ChallengeCommandsTest::continuesAfterAKill),
                        Named.of(
                                "starts once and resets",
                                ChallengeCommandsTest::startsOnceAndResets),
                        Named.of("one shell follows", ChallengeCommandsTest::follows),
                        Named.of(
                                "rebuilds after an interruption",
                                ChallengeCommandsTest::rebuilds)));
    }

    @CaseTest
    @MethodSource
    void journeys(Consumer<ChallengeCommandsTest> steps) throws IOException {
        type("mkdir -p mine other");
        write("task.md", "# A title\n\nA story.\n");
        write("hints.md", "## 1\n\nOne.\n\n## 2\n\nTwo.\n\n## 3\n\nThree.\n");
        write("solution.md", "The cause.\n\n```sh\netcdctl del /a\n```\n");
        try {
            steps.accept(this);
            assertThat(home.resolve("other")).isEmptyDirectory();
        } finally {
            type(
                    "for dir in jarnetes-challenges/*/; do challenge stop --data-dir $dir || true; done");
        }
    }

    private void continuesAfterAKill() {
        write("challenge.yaml", DEFINITION.formatted("stop: etcd-1"));
        assertThat(type(START))
                .containsSubsequence(
                        "mine: A title", "A story.", "The key is gone.", ".env", "Console:")
                .doesNotContain("etcd-1");
        type("cp %s/jarnetes.env first.env; rm -r mine".formatted(DIR));
        type("read -r pid _ < %s/jarnetes.holder; kill -9 $pid".formatted(DIR));
        Eventually.until(
                "it has ended",
                () -> type("challenge check 2>&1 || true").contains("isn't running"));

        assertThat(type(CONNECTED + "jarnetes challenge start")).contains("as you left it");
        assertThat(type("challenge check || echo $?")).contains("not met").endsWith("\n1\n");
        assertThat(type(CONNECTED + "! jarnetes status -o json"))
                .contains("\"kind\" : \"challenge\"", "not healthy: etcd-1", "challenge hint")
                .doesNotContain("on purpose", "member start");
        type(CONNECTED + "jarnetes member start etcd-1");
        Eventually.until("etcd answers", () -> !type(RECONNECTED + "etcdctl del /a").isEmpty());
        assertThat(type(CONNECTED + "jarnetes challenge check --wait=5m"))
                .contains("Solved")
                .doesNotContain("Next");
    }

    private void startsOnceAndResets() {
        write("challenge.yaml", DEFINITION.formatted("put: {key: /b, value: old}"));
        type(START + " & " + START + "; wait $!");
        String ca = type("cp %1$s/jarnetes.env first.env; cat %1$s/pki/ca.crt".formatted(DIR));
        statusShowsOnlyTheUnmetGoal();
        type(CONNECTED + "jarnetes challenge solution --commands | sh -e");
        assertThat(type("challenge check --wait=5m -o json")).contains("\"solved\" : true");

        write("challenge.yaml", DEFINITION.formatted("put: {key: /b, value: new}"));
        type(CONNECTED + "cd $JARNETES_DATA_DIR/manifests; jarnetes challenge reset; ls etcd.yaml");
        assertThat(type(RECONNECTED + "etcdctl get /a /c")).endsWith("/a\nb\n/b\nnew\n");
        assertThat(type("cat " + DIR + "/pki/ca.crt")).isNotEqualTo(ca);
        assertThat(type("challenge list")).containsPattern("mine .* solved,running");
    }

    /** Outside a challenge, a slow member gets a remark with its cure. */
    private void statusShowsOnlyTheUnmetGoal() {
        type(CONNECTED + "jarnetes member slow etcd-1");
        Eventually.until(
                "all components are healthy",
                () -> {
                    String status = type(CONNECTED + "! jarnetes status");
                    assertThat(status).doesNotContain("on purpose", "unslow");
                    return status.contains("goal not met: The key is gone.");
                });
    }

    private void rebuilds() {
        write("challenge.yaml", DEFINITION.formatted("wait: {exists: {object: configmap/never}}"));
        String interrupt =
                """
                %s %s &
                until grep -qs ServiceAccount %s/logs/up.log; do kill -0 $!; sleep 0.1; done
                kill $!; wait $! || echo $?
                """;
        assertThat(type(interrupt.formatted(jarnetes(), START, DIR)))
                .contains("interrupted")
                .endsWith("\n1\n");
        assertThat(type("challenge check || echo $?")).contains("isn't running").endsWith("\n2\n");

        write("challenge.yaml", DEFINITION.formatted("put: {key: /b, value: new}"));
        assertThat(type("challenge start; . " + DIR + "/jarnetes.env; etcdctl get /b"))
                .endsWith("/b\nnew\n");
    }

    private void follows() {
        write("challenge.yaml", DEFINITION.formatted("put: {key: /b, value: mine}"));
        type(
                "cp -r mine big; cp -r mine beside; mkdir wrong; echo 'level: [' > wrong/challenge.yaml");
        type("sed -i 's/members: 1/members: 3/; s/value: mine/value: big/' big/challenge.yaml");
        assertThat(type(START)).contains(". " + home.resolve(SHARED));
        String address = type("cat " + DIR + "/console.url");
        // The copy shows that the variables of the first start are enough.
        String once = ". ./once.env; ";
        type("cp %s once.env".formatted(SHARED));
        assertThat(type(once + "! jarnetes challenge start ./wrong 2>&1; etcdctl get /b"))
                .endsWith("/b\nmine\n");

        assertThat(
                        type(
                                once
                                        + "cd $JARNETES_DATA_DIR/manifests; jarnetes challenge start %s/big --ephemeral-ports"
                                                .formatted(home)))
                .containsSubsequence(
                        "Stopped mine", "This shell is connected", "still belongs to mine");
        assertThat(type(once + "etcdctl get /b")).endsWith("/b\nbig\n");
        assertThat(type(once + "etcdctl endpoint status").lines()).hasSize(3);
        assertThat(type(once + "kubectl -n kube-system get pods")).contains("etcd-3-controlplane");
        assertThat(type(once + "jarnetes challenge hint"))
                .startsWith("big:")
                .doesNotContain("ANOTHER");
        assertThat(type("cat jarnetes-challenges/big/console.url")).isEqualTo(address);

        assertThat(
                        type(
                                "mkdir copy; cp %s copy; . copy/jarnetes.env 2>&1 || true"
                                        .formatted(SHARED)))
                .contains("another folder");

        // A shell that doesn't follow runs challenges side by side, as scripts expect.
        assertThat(type("challenge start ./beside --ephemeral-ports"))
                .contains("beside/jarnetes.env", "big is still running");
        assertThat(type(once + "etcdctl get /b; jarnetes challenge stop beside"))
                .contains("/b\nbig\n");
        assertThat(type(once + "jarnetes challenge start mine; etcdctl get /b"))
                .endsWith("/b\nmine\n");
    }

    private void write(String name, String text) {
        type("printf %%s %s > mine/%s".formatted(Shell.quoted(text), name));
    }

    private static String jarnetes() {
        return Shell.line(JavaCommand.of(List.of(), "io.jarnetes.Main"));
    }

    private String type(String commands) {
        Map<String, String> variables =
                Map.of(
                        "LC_ALL",
                        "C.UTF-8",
                        "JARNETES_DATA_DIR",
                        home.resolve("other").toString(),
                        "KUBECONFIG",
                        home.resolve("other/config").toString(),
                        "ETCDCTL_USER",
                        "other:password");
        String begin =
                "set -e; cd %s; challenge() { %s challenge \"$@\"; }\n"
                        .formatted(Shell.quoted(home.toString()), jarnetes());
        return Tools.of(variables).patient().ok(Tools.PATIENT_ETCDCTL + begin + commands);
    }
}

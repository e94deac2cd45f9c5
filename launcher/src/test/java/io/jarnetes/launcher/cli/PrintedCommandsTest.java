package io.jarnetes.launcher.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.up.Prepared;
import io.jarnetes.cluster.up.RunningCluster;
import io.jarnetes.tests.support.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code up --print-commands} works at any time and leaves nothing behind. */
class PrintedCommandsTest {

    @TempDir Path dir;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private List<String> printed(Path data, String... more) throws Exception {
        String[] words = new String[more.length + 2];
        words[0] = "--print-commands";
        words[1] = "--data-dir=" + data;
        System.arraycopy(more, 0, words, 2, more.length);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Invocation invocation =
                new Invocation(
                        List.of(words),
                        Map.of("JARNETES_COMMAND", "hack/run"),
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8),
                        new CompletableFuture<>());
        assertThat(new UpCommand().run(invocation)).isZero();
        return out.toString(UTF_8).lines().toList();
    }

    @Test
    void ourOwnFlagsAreNamedOnStandardErrorOnly() throws Exception {
        assertThat(printed(dir.resolve("data"))).noneMatch(line -> line.contains("#"));
        assertThat(err.toString(UTF_8).lines())
                .containsExactly(
                        "# only in Jarnetes: kube-apiserver --simulated-nodes",
                        "# only in Jarnetes: kube-apiserver --missing-addons",
                        "# only in Jarnetes: kube-controller-manager --leader-elect-identity",
                        "# only in Jarnetes: kube-scheduler --leader-elect-identity");
    }

    private List<String> words(String program, String... flags) throws Exception {
        return printed(dir.resolve("data"), flags).stream()
                .filter(line -> line.startsWith("hack/run " + program + " "))
                .flatMap(line -> Stream.of(line.split(" ")))
                .toList();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the quoting is that of sh")
    void flagsForComponentsReplaceOursOrAddToThem() throws Exception {
        assertThat(
                        words(
                                "kube-apiserver",
                                "--kube-apiserver-arg=authorization-mode=RBAC,Webhook",
                                "--kube-apiserver-arg",
                                "--enable-admission-plugins+=AlwaysPullImages",
                                "--kube-apiserver-arg=api-audiences=a",
                                "--kube-apiserver-arg=-api-audiences=b",
                                "--kube-apiserver-arg=anonymous-auth=",
                                "--kube-apiserver-arg=profiling"))
                .endsWith(
                        "--authorization-mode=RBAC,Webhook",
                        "--enable-admission-plugins=AlwaysPullImages",
                        "--api-audiences=a",
                        "--api-audiences=b",
                        "--profiling=true")
                .contains("--enable-admission-plugins=NodeRestriction")
                .doesNotContain("--authorization-mode=Node,RBAC", "--anonymous-auth=false");
        assertThat(words("etcd", "--etcd-arg=max-txn-ops=7"))
                .filteredOn("--max-txn-ops=7"::equals)
                .hasSize(3);
        for (String program : List.of("kube-controller-manager", "kube-scheduler")) {
            assertThat(words(program, "--" + program + "-arg=v=4"))
                    .endsWith("--v=4")
                    .doesNotContain("--v=0");
        }
    }

    @Test
    void podsAreCheckedUnlessAFlagSaysOtherwise() throws Exception {
        String off = "--check-pods=false";
        assertThat(words("node")).isNotEmpty().doesNotContain(off);
        assertThat(words("node", off)).contains(off);
        assertThat(words("node", "--temporary")).doesNotContain(off);
        assertThat(words("node", "--temporary", off)).contains(off);
    }

    @Test
    void ourFlagsGiveWayToThoseThatContradictThem() throws Exception {
        assertThat(
                        words(
                                "kube-apiserver",
                                "--kube-apiserver-arg=authorization-config=file",
                                "--kube-apiserver-arg=disable-admission-plugins=NodeRestriction"))
                .contains("--authorization-config=file")
                .doesNotContain(
                        "--authorization-mode=Node,RBAC",
                        "--enable-admission-plugins=NodeRestriction");
        assertThat(
                        words(
                                "kube-apiserver",
                                "--api-only",
                                "--kube-apiserver-arg=enable-admission-plugins=ServiceAccount"))
                .contains("--enable-admission-plugins=ServiceAccount")
                .doesNotContain("--disable-admission-plugins=ServiceAccount");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the quoting is that of sh")
    void printingCreatesNoFilesAndNeedsNoPorts() throws Exception {
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<String> lines =
                    printed(dir.resolve("data"), "--apiserver-port=" + busy.getLocalPort());
            assertThat(lines).hasSize(8);
            assertThat(lines.get(0))
                    .startsWith("hack/run pki init --out=" + dir.resolve("data/pki"))
                    .contains("--server=https://127.0.0.1:" + busy.getLocalPort());
            assertThat(lines.get(4))
                    .startsWith("hack/run kube-apiserver ")
                    .contains("--secure-port=" + busy.getLocalPort());
        }
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void theCommandsMatchARunningControlPlane() throws Exception {
        List<Integer> free = TestPorts.take(1);
        ClusterSpec options =
                ClusterSpec.ephemeral(dir.resolve("data"))
                        .withMembers(1)
                        .withNodes(1)
                        .with(draft -> {
                            draft.apiserverPort = free.getFirst();
                            draft.verbosity = 3;
                            draft.missingImages = List.of("app", "web:v2");
                        })
                        .withComponents(
                                new ComponentOptions(
                                        false,
                                        Map.of("etcd", List.of("max-txn-ops=7", "log-level=warn")),
                                        true));
        try (DataDirectory directory = DataDirectory.open(options.dataDir())) {
            RunningCluster running = Prepared.cluster(directory, options);
            List<String> lines = printed(options.dataDir());
            assertThat(lines).hasSize(5);
            assertThat(lines.get(0))
                    .contains(
                            "--advertise-client-urls=" + running.lines().etcdEndpoints().getFirst())
                    .endsWith(" --max-txn-ops=7 --log-level=warn");
            assertThat(lines.get(1)).contains("--secure-port=" + free.getFirst()).endsWith("--v=3");
            assertThat(lines.get(3))
                    .contains("--leader-elect-identity=" + directory.remembered().identity());
            assertThat(lines.get(4)).contains("--missing-images=app ", "--missing-images=web:v2");
            assertThat(printed(options.dataDir(), "--missing-images=db").get(4))
                    .endsWith(" --missing-images=db")
                    .doesNotContain("=app");
        }
    }
}

package io.jarnetes.tests.kubernetes.up;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cli.StatusCommand;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a script may assume as soon as a new cluster is ready. */
@Tag("kubernetes")
class ReadyTest {

    /** All keys with their revisions, except those that change with time. */
    private static final String OBJECTS =
            """
            etcdctl get /registry --prefix --keys-only -w json |
              jq -r '.kvs[] | [(.key | @base64d), .mod_revision] | @tsv' | grep -vE 'leases/|/events/'
            """;

    @TempDir Path dir;

    private Tools tools() throws Exception {
        return Tools.ofEnv(Tools.PATIENT_ETCDCTL + Files.readString(dir.resolve("jarnetes.env")));
    }

    private UpOptions options() {
        return UpOptions.ephemeral(dir).withMembers(1);
    }

    @Test
    void theControllersHaveNothingLeftToWrite() throws Exception {
        try (ControlPlane cluster =
                ControlPlane.start(options().withTemporaryData(), Progress.silent())) {
            cluster.stopComponent("kube-controller-manager");
            List<String> atReady = tools().ok(OBJECTS).lines().toList();
            cluster.startComponent("kube-controller-manager");
            // The garbage collector is the last controller to start.
            tools().ok(
                            """
                            kubectl create configmap probe &&
                              kubectl delete configmap probe --cascade=foreground --timeout=200s
                            """);
            cluster.save("at rest");
            assertThat(tools().ok(OBJECTS).lines()).containsExactlyInAnyOrderElementsOf(atReady);
        }
    }

    @Test
    void controllersThatAreOffAreNotAwaited() throws Exception {
        String off = "--kube-controller-manager-arg=controllers=deployment";
        try (Jar jar = Jar.start(dir, List.of("up", "--ephemeral-ports", "--members=1", off))) {
            jar.awaitOutput("Start over: ");
            assertThat(jar.output())
                    .doesNotContain("first writes")
                    .contains("only with --static-pods");
        }
    }

    @Test
    void aNewClusterIsCompleteAndStaysHealthyWithRules() throws Exception {
        try (ControlPlane _ = ControlPlane.start(options(), Progress.silent())) {
            assertThat(Files.size(dir.resolve("pki/admin.key"))).as("RSA").isGreaterThan(1000);
            assertThat(tools().ok("kubectl get clusterrole view -o jsonpath={.rules}"))
                    .contains("pods");
            tools().ok("kubectl --warnings-as-errors get pods,deploy,ds,cm -n kube-system");
            tools().ok("kubectl --warnings-as-errors get pods --all-namespaces");
            tools().ok("kubectl --warnings-as-errors get node controlplane --ignore-not-found");

            tools().ok("kubectl create quota none --hard=pods=0");
            tools().ok("kubectl taint nodes --all team=a:NoSchedule");
            Eventually.until("status has only notes", this::statusHasOnlyNotes);
        }
    }

    private boolean statusHasOnlyNotes() throws Exception {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        Invocation invocation =
                new Invocation(
                        List.of("--data-dir=" + dir),
                        Map.of(),
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8),
                        new CompletableFuture<>());
        assertThat(new StatusCommand().run(invocation)).isZero();
        assertThat(out.toString(UTF_8)).startsWith("COMPONENT").hasLineCount(6);
        assertThat(err.toString(UTF_8)).contains("exceeded quota: none", "team:NoSchedule");
        Commands.Result json = Commands.run(new StatusCommand(), "--data-dir=" + dir, "-o", "json");
        assertThat(json.output()).contains("exceeded quota: none", "team:NoSchedule");
        return json.status() == 0;
    }
}

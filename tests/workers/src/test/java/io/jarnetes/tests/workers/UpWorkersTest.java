package io.jarnetes.tests.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Program;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.workers.ClusterLabel;
import io.jarnetes.cluster.workers.DockerWorkers;
import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.cli.LoadCommand;
import io.jarnetes.launcher.cli.LogsCommand;
import io.jarnetes.launcher.cli.StatusCommand;
import io.jarnetes.launcher.cli.StopCommand;
import io.jarnetes.pki.JoinFiles;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters of {@code up --workers}, in a network without a way out. */
@Tag("workers")
class UpWorkersTest {

    private static final String CURL = "curl -s --noproxy '*' --max-time 5 ";
    private static final String ONE_START = "started\n";

    @TempDir Path dir;
    private Path data;
    private Tools tools;

    private final int port = TestPorts.take(1).getFirst();
    private final String image = "localhost/up-workers-test:" + port;
    private final List<Jar> started = new ArrayList<>();
    private String cluster = "";
    private List<String> prefix = List.of();

    @BeforeEach
    void chooseAnAwkwardDirectory() {
        data = dir.resolve("my data");
        tools =
                Tools.of(
                        Map.of(
                                "KUBECONFIG",
                                data + "/pki/admin.kubeconfig",
                                "DATA",
                                data.toString(),
                                "no_proxy",
                                "*"));
    }

    @AfterEach
    void removeEverything() throws Exception {
        for (Jar jar : started) {
            jar.terminate();
            jar.await(240);
        }
        run(new StopCommand());
        tools.run("docker rmi " + image);
        String hint = DockerWorkers.readyText(Remembered.read(data).lastStart());
        tools.run(hint.substring(hint.indexOf(':') + 1));
    }

    @Test
    @Tag("integration")
    void aRealKubeletRunsAPod() throws Exception {
        // hack/test has built this image, which may lack the add-ons.
        prefix = List.of("env", "JARNETES_IMAGE=jarnetes:tests");
        up("--workers=1", "--members=1", "--isolate-workers");
        tools.ok("kubectl apply --validate=false -f src/test/testdata/up-workers.yaml");
        tools.until(nodePort(1), ONE_START::equals);
        tools.until("kubectl exec web -- cat /pages/index.html", ONE_START::equals);
        tools.ok("kubectl exec web -- sh -c 'echo logged > /proc/1/fd/1'");
        tools.until("kubectl logs web", "logged\n"::equals);
    }

    @Test
    void podsRunAndOutliveTheControlPlane() throws Exception {
        Jar first = up("--workers=2", "--members=1", "--isolate-workers", "--addons=load-balancer");
        cluster = ClusterLabel.of(data).cluster();
        tools.ok("kubectl apply --validate=false -f src/test/testdata/up-workers.yaml");
        statusAndLogsShowTheWorkers();
        anonymousClientsReadOnlyClusterInfo();
        aLoadedImageReachesAServiceOnTheOtherWorker();
        tools.until(nodePort(2), ONE_START::equals);
        tools.until(balancer(), ONE_START::equals);
        // Twice, because a second connection to the worker may resume the first one's TLS session.
        String proxy = "kubectl get --raw /api/v1/namespaces/default/services/web:80/proxy/";
        assertThat(tools.ok(proxy) + tools.ok(proxy)).isEqualTo(ONE_START.repeat(2));

        aStopLeavesOnlyVolumes(restartAfterAKill(first));

        Jar third = up("--workers=1");
        tools.until(nodePort(1), ONE_START.repeat(2)::equals);
        tools.ok("kubectl delete node worker-2");
        tools.until(balancer(), ONE_START.repeat(2)::equals);
        theFolderGoesWithItsClaim();
        third.kill();
        third.await(60);
        assertThat(run(new StopCommand())).contains("removed the workers");
        assertThat(list("ps --all") + list("network ls")).isEmpty();
    }

    private void statusAndLogsShowTheWorkers() throws Exception {
        assertThat(run(new StatusCommand()))
                .containsPattern("worker-1 +ok ")
                .containsPattern("worker-2 +ok ")
                .doesNotContain("simulated");
        assertThat(run(new LogsCommand(), "worker")).containsPattern("worker-2 \\| .* kubelet\\[");
    }

    private void anonymousClientsReadOnlyClusterInfo() {
        String get =
                CURL
                        + "--cacert \"$DATA/join/ca.crt\" "
                        + new JoinFiles(data.resolve("join")).server();
        String maps = "/api/v1/namespaces/kube-public/configmaps";
        tools.until(get + maps + "/cluster-info", text -> text.contains("jws-kubeconfig-worker"));
        assertThat(tools.ok(get + maps + "/cluster-info -X DELETE")).contains("Forbidden");
        for (String path : List.of("/version", "/healthz", maps)) {
            assertThat(tools.ok(get + path)).contains("Unauthorized");
        }
    }

    private void aLoadedImageReachesAServiceOnTheOtherWorker() throws Exception {
        tools.ok(
                "docker exec %s-worker-1 tar -C /usr/bin -c busybox | docker import - %s"
                        .formatted(cluster, image));
        assertThat(run(new LoadCommand(), image)).contains("worker-1", "worker-2");
        tools.ok(
                "kubectl run client --overrides='{\"spec\": {\"nodeName\": \"worker-2\"}}' --image="
                        + image
                        + " -- /busybox sleep 3600");
        tools.until(
                "kubectl exec client -- /busybox timeout 5 /busybox wget -qO- web",
                ONE_START::equals);
    }

    private Jar restartAfterAKill(Jar jar) throws IOException {
        String containers = list("ps");
        jar.kill();
        jar.await(60);
        assertThat(tools.ok(nodePort(1))).isEqualTo(ONE_START);
        Jar next = up();
        assertThat(list("ps")).hasLineCount(2).isEqualTo(containers);
        assertThat(tools.ok("kubectl exec web -- cat /pages/index.html")).isEqualTo(ONE_START);
        return next;
    }

    private void aStopLeavesOnlyVolumes(Jar jar) throws Exception {
        run(new StopCommand());
        assertThat(jar.await(60)).isZero();
        assertThat(list("ps --all") + list("network ls")).isEmpty();
        String hint = DockerWorkers.readyText(Remembered.read(data).lastStart());
        assertThat(tools.ok("echo " + hint.substring(hint.indexOf('$'))).strip().split(" "))
                .hasSize(2);
    }

    private void theFolderGoesWithItsClaim() {
        String folders = "docker exec " + cluster + "-worker-1 ls /var/lib/jarnetes/volumes";
        assertThat(tools.ok(folders)).startsWith("pvc-");
        tools.ok("kubectl delete --wait=false pod/web pvc/pages");
        tools.until("kubectl get pv -o name", String::isEmpty);
        assertThat(tools.ok(folders)).isEmpty();
        tools.until("kubectl get pods -n kube-system -l '!k8s-app' -o name", String::isEmpty);
    }

    private Jar up(String... flags) throws IOException {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "up",
                                "--data-dir=" + data,
                                "--ephemeral-ports",
                                "--apiserver-port=" + port));
        words.addAll(List.of(flags));
        Jar jar = Jar.start(dir, prefix, List.of(), words);
        started.add(jar);
        jar.awaitOutput("docker volume rm");
        return jar;
    }

    private String run(Program command, String... words) throws Exception {
        Stream<String> all = Stream.concat(Stream.of(words), Stream.of("--data-dir=" + data));
        return Commands.run(command, all.toArray(String[]::new)).output();
    }

    private String list(String what) {
        return tools.ok(
                "docker " + what + " --quiet --filter label=io.jarnetes.cluster=" + cluster);
    }

    private String balancer() {
        return CURL
                + tools.until(
                        "kubectl get service web -o jsonpath={..ip}", ip -> ip.matches("[0-9.]+"));
    }

    private String nodePort(int worker) {
        return CURL
                + Remembered.read(data).workers().inContainers().get(worker - 1).host()
                + ":30080";
    }
}

package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Sample;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The exam's exercises on {@code up --static-pods}. The sample chooses one group of them. */
@Tag("kubernetes")
@SuppressWarnings("NullAway.Init") // set before each test
class StaticPodsTest {

    private static final String K = "kubectl -n kube-system --request-timeout=60s ";
    private static final String SCHEDULER = "kube-scheduler-controlplane";

    @TempDir Path home;
    private Jar up;
    private Tools tools;

    static Stream<Named<ThrowingConsumer<StaticPodsTest>>> exercises() {
        return Sample.of(
                "static Pods",
                1,
                Stream.<Named<ThrowingConsumer<StaticPodsTest>>>of(
                        Named.of("mistakes", StaticPodsTest::mistakes),
                        Named.of("restore", StaticPodsTest::restore),
                        Named.of("restart", StaticPodsTest::restart),
                        Named.of("members", StaticPodsTest::members)));
    }

    @ParameterizedTest
    @MethodSource
    void exercises(ThrowingConsumer<StaticPodsTest> group) throws Throwable {
        start("--static-pods", "--members=1");
        assertThat(ok(K + "get pods --no-headers").lines())
                .hasSize(4)
                .allMatch(line -> line.matches("\\S+-controlplane +1/1 +Running +0 .*"));
        group.accept(this);
    }

    @AfterEach
    void end() {
        up.close();
    }

    private void mistakes() throws IOException {
        assertThat(ok("kubectl describe node controlplane"))
                .containsPattern("Roles: +control-plane")
                .contains("control-plane:NoSchedule");
        String identity = K + "get pod " + SCHEDULER + " -o jsonpath={..containerID}";
        String container = ok(identity);
        ok("sed -i.bak 's/$/\\r/' manifests/kube-scheduler.yaml");
        up.awaitOutput("kube-scheduler.yaml.bak: ignored");
        ok(K + "delete pod " + SCHEDULER);
        await(identity, container);
        jarnetes(0, "member", "restart", "kube-scheduler");
        await(K + "get pod " + SCHEDULER, "1/1 +Running +1 ");
        assertThat(ok(K + "logs -p --timestamps " + SCHEDULER))
                .containsPattern("^\\S+Z [IW]\\d{4} ");

        // The stream ends with the run.
        ok(
                "set -o pipefail; "
                        + K
                        + "logs -f "
                        + SCHEDULER
                        + " | { read && sed -i s/--v=0/--nonsense/ manifests/kube-scheduler.yaml && cat; }");
        await(K + "get pod " + SCHEDULER, "0/1 +CrashLoopBackOff +[1-9]");
        await(K + "logs " + SCHEDULER, "unknown flag: --nonsense");
        ok("sed -i 's/- kube-scheduler/- touch/; s/image: /&x/' manifests/kube-scheduler.yaml");
        await(K + "describe pod " + SCHEDULER, "StartError\\s+Message: +exec: \"touch\"");

        await(K + "describe pod " + SCHEDULER, "Warning +Manifest .*no effect.*image");
        ok("mv manifests/kube-scheduler.yaml .");
        await(K + "get pod " + SCHEDULER, "NotFound");
        assertThat(jarnetes(1, "member", "start", "kube-scheduler")).contains("no manifest");
        ok("mv manifests/kube-scheduler.yaml{.bak,}");
        ok("kubectl run web --image=nginx --dry-run=client -o yaml > manifests/web.yaml");
        await("kubectl get pod web-controlplane", "1/1 +Running");
        await(K + "get pod " + SCHEDULER, "1/1 +Running +0 ");
        assertThat(jarnetes(0, "status")).contains("web.yaml: this Pod is simulated");
        ok("rm manifests/web.yaml");
        await("kubectl get pod web-controlplane", "NotFound");
    }

    private void restore() throws IOException {
        ok(
                "kubectl create configmap old && etcdctl snapshot save ../backup.db && kubectl delete configmap old");
        jarnetes(0, "etcdutl", "snapshot", "restore", "backup.db", "--data-dir=restored");
        ok("sed -i 's| path: .*/etcd-1| path: " + home + "/restored|' manifests/etcd.yaml");
        await("kubectl get configmaps", "old");
        deploy("first");

        stop();
        jarnetes(0, "snapshot", "save", "both");
        assertThat(jarnetes(0, "snapshot", "restore", "both")).contains(home + "/restored");
        assertThat(ok("cat manifests/etcd.yaml")).doesNotContain("restored");
        start();
        ok("kubectl get configmap/old deployment/first");
    }

    private void restart() throws IOException {
        ok("sed s/key1/mine/ pki/encryption-config.yaml > pki/mine.yaml && mv manifests away");
        up.awaitOutput("stopped etcd-1");
        ok("sed -i 's/encryption-config.yaml/mine.yaml/; s/--v=0/--v=1/' away/kube-apiserver.yaml");
        ok("sed -i s/--v=0/--leader-elect=false/ away/kube-scheduler.yaml");
        stop();
        up = Jar.start(home, List.of("up", "--ephemeral-ports", "--v=2"));
        up.awaitOutput("has no manifest");
        ok("mv away manifests");
        connect();
        assertThat(up.output())
                .contains("kube-apiserver.yaml overrules `up`", "--v=1 instead of --v=2");
        ok("kubectl create secret generic s --from-literal=a=b");
        assertThat(jarnetes(0, "registry", "get", "secret/s")).contains("mine", "a: Yg==");
        assertThat(jarnetes(0, "up", "--print-commands"))
                .contains("mine.yaml", "--leader-elect=false");
        assertThat(jarnetes(1, "up", "--static-pods=false")).contains("can't be switched off");
        jarnetes(0, "status");
    }

    private void members() throws IOException {
        String added =
                ok(
                        "etcdctl member add etcd-2 --learner --peer-urls=https://127.0.0.1:"
                                + TestPorts.take(1).getFirst());
        String id = added.strip().split(" +", -1)[1];
        jarnetes(0, "member", "start", "etcd-2");
        await("etcdctl member promote " + id, "promoted|(?m)promote a learner member$");
        await(K + "get pod etcd-2-controlplane", "1/1 +Running");
        assertThat(ok("ls manifests")).contains("etcd-2.yaml");
        await("etcdctl member remove " + id, "removed|member not found");
        await(K + "get pod etcd-2-controlplane", "NotFound");
        assertThat(ok("ls manifests")).doesNotContain("etcd-2.yaml");
        deploy("web");
    }

    private void start(String... flags) throws IOException {
        up =
                Jar.start(
                        home,
                        Stream.concat(Stream.of("up", "--ephemeral-ports"), Stream.of(flags))
                                .toList());
        connect();
    }

    private void connect() throws IOException {
        up.awaitOutput("\nready in ");
        tools = Tools.ofEnv(Files.readString(home.resolve("jarnetes-data/jarnetes.env")));
    }

    private void stop() throws IOException {
        up.terminate();
        up.await(120);
    }

    private void deploy(String name) {
        await("kubectl create deployment --image=nginx " + name, "created|exists");
        await("kubectl get deployment " + name, "1/1");
    }

    private String ok(String command) {
        return tools.ok(Tools.PATIENT_ETCDCTL + "cd " + home + "/jarnetes-data; " + command);
    }

    private void await(String command, String pattern) {
        tools.until("timeout 30 " + command, Pattern.compile(pattern).asPredicate());
    }

    private String jarnetes(int status, String... words) throws IOException {
        try (Jar jar = Jar.start(home, List.of(words))) {
            assertThat(jar.await(180)).as(jar.output()).isEqualTo(status);
            return jar.output();
        }
    }
}

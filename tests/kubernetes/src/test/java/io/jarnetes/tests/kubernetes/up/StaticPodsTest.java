package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** The exam's exercises on {@code up --static-pods}. */
@Tag("kubernetes")
@SuppressWarnings("NullAway.Init") // set before each test
class StaticPodsTest {

    private static final String K = "kubectl -n kube-system --request-timeout=60s ";
    private static final String SCHEDULER = "kube-scheduler-controlplane";
    private static final String FAILED = "THE COMMAND FAILED";

    @TempDir Path home;
    private Jar up;
    private Tools tools;

    static Stream<Named<ThrowingConsumer<StaticPodsTest>>> exercises() {
        return Cases.of(
                Stream.of(
                        Named.of("mistakes", StaticPodsTest::mistakes),
                        Named.of("restore", StaticPodsTest::restore),
                        Named.of("restart", StaticPodsTest::restart),
                        Named.of("members", StaticPodsTest::members)));
    }

    @CaseTest
    @MethodSource
    void exercises(ThrowingConsumer<StaticPodsTest> group) throws Throwable {
        start("--static-pods", "--members=1");
        await(K + "get pods --no-headers", "\\A(\\S+-controlplane +1/1 +Running +0 .*\n){4}\\z");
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
        String container = await(identity, "^jarnetes://");
        ok("sed -i.bak 's/$/\\r/' manifests/kube-scheduler.yaml");
        up.awaitOutput("kube-scheduler.yaml.bak: ignored");
        ok("mv manifests/kube-scheduler.yaml.bak .");
        ok(K + "delete pod " + SCHEDULER);
        await(identity, container);
        jarnetes(0, "member", "restart", "kube-scheduler");
        await(K + "get pod " + SCHEDULER, "1/1 +Running +1 ");
        await(K + "logs -p --timestamps " + SCHEDULER, "^\\S+Z [IW]\\d{4} ");

        // The stream ends with the run.
        ok(
                "set -o pipefail; "
                        + K
                        + "logs -f "
                        + SCHEDULER
                        + " | { read && sed -i s/--v=0/--nonsense/ manifests/kube-scheduler.yaml && cat; }");
        await(K + "get pod " + SCHEDULER, "0/1 +CrashLoopBackOff +[1-9]");
        await(K + "logs " + SCHEDULER, "unknown flag: --nonsense");
        ok("sed -i 's/- kube-scheduler/- touch/' manifests/kube-scheduler.yaml");
        ok("sed -i s/node-critical/cluster-critical/ manifests/kube-scheduler.yaml");
        await(K + "describe pod " + SCHEDULER, "StartError\\s+Message: +exec: \"touch\"");
        await(K + "describe pod " + SCHEDULER, "Warning +Failed .*executable file not found");
        await(K + "describe pod " + SCHEDULER, "Warning +Manifest .*no effect.*priorityClassName");
        ok("mv manifests/kube-scheduler.yaml .");
        await(K + "get pod " + SCHEDULER, "NotFound");
        assertThat(jarnetes(1, "member", "start", "kube-scheduler")).contains("no manifest");
        ok("mv kube-scheduler.yaml.bak manifests/kube-scheduler.yaml");
        ok("kubectl run web --image=nginx --dry-run=client -o yaml > manifests/web.yaml");
        await("kubectl get pod web-controlplane", "1/1 +Running");
        await(K + "get pod " + SCHEDULER, "1/1 +Running +0 ");
        assertThat(awaitHealthyStatus()).contains("web.yaml: this Pod is simulated");
        ok("rm manifests/web.yaml");
        await("kubectl get pod web-controlplane", "NotFound");
    }

    private void restore() throws IOException {
        await("kubectl create configmap old", "created|exists");
        ok("etcdctl snapshot save ../backup.db");
        ok("kubectl delete configmap old");
        jarnetes(0, "etcdutl", "snapshot", "restore", "backup.db", "--data-dir=restored");
        ok("sed -i 's| path: .*/etcd-1| path: " + home + "/restored|' manifests/etcd.yaml");
        await("kubectl get configmaps -o name", "configmap/old");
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
                .contains("kube-apiserver.yaml overrides flags of `up`", "--v=1 instead of --v=2");
        await("kubectl create secret generic s --from-literal=a=b", "created|exists");
        assertThat(jarnetes(0, "registry", "get", "secret/s")).contains("mine", "a: Yg==");
        assertThat(jarnetes(0, "up", "--print-commands"))
                .contains("mine.yaml", "--leader-elect=false");
        assertThat(jarnetes(1, "up", "--static-pods=false")).contains("can't be switched off");
        awaitHealthyStatus();
    }

    private void members() throws IOException {
        String url = "https://127.0.0.1:" + TestPorts.take(1).getFirst();
        await("etcdctl member add etcd-2 --learner --peer-urls=" + url, "added|already exists");
        String id =
                await("etcdctl member list 2> /dev/null | grep -F " + url, "unstarted")
                        .split(",", -1)[0];
        jarnetes(0, "member", "start", "etcd-2");
        await("etcdctl member promote " + id, "promoted|(?m)promote a learner member$");
        await(K + "get pod etcd-2-controlplane", "1/1 +Running");
        assertThat(ok("ls manifests")).contains("etcd-2.yaml");
        await("etcdctl member remove " + id, "removed|member not found");
        await(K + "get pod etcd-2-controlplane", "NotFound");
        assertThat(awaitHealthyStatus()).contains("etcd-2.yaml: not started");
        await(K + "exec etcd-controlplane -- etcdctl version", "in your own shell");
        deploy("web");
    }

    private void start(String... flags) throws IOException {
        List<String> words = new ArrayList<>(List.of("up", "--ephemeral-ports"));
        words.addAll(List.of(flags));
        // On a busy machine, a lost Lease would add to the restart counts.
        for (String program : List.of("kube-controller-manager", "kube-scheduler")) {
            words.add("--" + program + "-arg=leader-elect-lease-duration=300s");
            words.add("--" + program + "-arg=leader-elect-renew-deadline=120s");
        }
        up = Jar.start(home, words);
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

    /** Retries after kubectl's fixed handshake time-out, because nothing was sent by then. */
    private String ok(String command) {
        String output =
                tools.until(
                        "%scd %s/jarnetes-data; %s || echo '%s'"
                                .formatted(Tools.PATIENT_ETCDCTL, home, command, FAILED),
                        text -> !(text.contains(FAILED) && text.contains("TLS handshake timeout")));
        assertThat(output).as(command).doesNotContain(FAILED);
        return output;
    }

    private String await(String command, String pattern) {
        return tools.until(
                Tools.PATIENT_ETCDCTL + "timeout 30 " + command,
                Pattern.compile(pattern).asPredicate());
    }

    private String awaitHealthyStatus() {
        List<String> outputs = new ArrayList<>();
        Eventually.until("a healthy status", () -> outputs.add(jarnetes(0, "status")));
        return outputs.getLast();
    }

    private String jarnetes(int status, String... words) throws IOException {
        try (Jar jar = Jar.start(home, List.of(words))) {
            assertThat(jar.await(180)).as(jar.output()).isEqualTo(status);
            return jar.output();
        }
    }
}

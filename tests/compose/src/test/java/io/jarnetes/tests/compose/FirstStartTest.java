package io.jarnetes.tests.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.net.client.UrlClient;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.labs.Student;
import io.jarnetes.tests.support.labs.WorkshopPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An ordinary user with a fresh clone types {@code docker compose up}, and then what the lab's last
 * lines say.
 */
@Tag("labs")
@SuppressWarnings("NullAway.Init") // set before all tests
class FirstStartTest {

    /** etcdctl's usual limits are too short beside other tests. */
    private static final String TOOLS =
            "docker compose run --rm -T -e ETCDCTL_DIAL_TIMEOUT=60s -e ETCDCTL_COMMAND_TIMEOUT=60s tools ";

    private static final String COURSES_BACKUP =
            "pki=/etc/kubernetes/pki/etcd; ETCDCTL_API=3 etcdctl --endpoints=${ETCDCTL_ENDPOINTS%%,*}"
                    + " --cacert=$pki/ca.crt --cert=$pki/server.crt --key=$pki/server.key snapshot save /tmp/f";

    private static final String LAST_LINE = "To start over: docker compose down --volumes";
    private static final Pattern NEXT = Pattern.compile("Then type:\n\n((?:  .*\n)+)");

    /** Prints the screen when it shows a line, or when Compose has ended. */
    private static final String UP_IN_THE_FOREGROUND =
            """
            docker compose up > ~/up.log 2>&1 < /dev/null &
            until grep -qs '%s' ~/up.log || ! kill -0 $!; do sleep 0.1; done
            cat ~/up.log
            """;

    @TempDir static Path home;
    private static Student student;

    @BeforeAll
    static void cloneOnce() throws IOException {
        student = Student.onLinux(home).withTools().with(WorkshopPorts.take());
    }

    @AfterEach
    void nothingBelongsToOthers() {
        try {
            assertThat(student.foreignFiles()).isEmpty();
        } finally {
            student.startOver();
        }
        assertThat(student.ok("git status --short --ignored; docker ps -aq --filter name=etcd"))
                .isEmpty();
    }

    @AfterAll
    static void deleteTheClone() {
        if (student != null) {
            student.close();
        }
    }

    private static String in(String folder, String command) {
        return student.ok("cd " + folder + " && " + command);
    }

    /** Starts a lab, types the commands that it suggests, and returns their output. */
    private static String upAndNext(String folder) {
        in(folder, "docker compose up -d --wait");
        String logs = "cd %s && docker logs $(docker compose ps -q guide)".formatted(folder);
        Matcher next = NEXT.matcher(student.until(logs, LAST_LINE));
        assertThat(next.find()).isTrue();
        return in(folder, TOOLS + "bash -ec '" + next.group(1) + "'");
    }

    /** Opens the address that the tools print, from the host, and returns the state of Raft. */
    private static String askTheConsole(String folder) {
        Matcher address =
                Pattern.compile("(http://127.0.0.1:\\d+)/\\?token=(\\w+)")
                        .matcher(in(folder, TOOLS + "console"));
        assertThat(address.find()).isTrue();
        try (UrlClient client = new UrlClient(null)) {
            String bearer = "Bearer " + address.group(2);
            Eventually.until(
                    "a leader",
                    () ->
                            client.get(address.group(1) + "/api/raft", bearer)
                                    .text(StandardCharsets.UTF_8)
                                    .contains("\"status\":\"ok\""));
            assertThat(client.get(address.group(1) + "/api/lessons?lang=zh-TW", bearer).status())
                    .isEqualTo(200);
            assertThat(in(folder, "docker compose logs")).doesNotContain(address.group(2));
            return client.get(address.group(1) + "/api/raft", bearer).text(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Tag("integration")
    void atTheTopItBuildsTheImageAndStartsTheControlPlane() {
        student.ok("docker rmi --no-prune jarnetes");
        assertThat(student.ok(UP_IN_THE_FOREGROUND.formatted(LAST_LINE)))
                .contains("naming to", "docker compose run --rm tools")
                .doesNotContain("pull access denied", ". /data/", "other machines")
                .endsWith(LAST_LINE + "\n");
        assertThat(upAndNext("."))
                .containsPattern("node-0 +Ready")
                .contains("/registry/namespaces/default");
        assertThat(student.ok(TOOLS + "jarnetes registry get ns/default"))
                .contains("kind: Namespace");
        Matcher ownKubectl =
                Pattern.compile("PowerShell too: (.*)").matcher(student.ok("cat ~/up.log"));
        assertThat(ownKubectl.find()).isTrue();
        assertThat(student.ok(ownKubectl.group(1))).contains("node-0");
        assertThat(student.ok("docker port jarnetes").lines())
                .hasSize(5)
                .allMatch(line -> line.contains("-> 127.0.0.1:"));

        assertThat(askTheConsole(".")).contains("\"inProcess\":true");
        String variables = ". compose/06-all-in-one/jarnetes-data/jarnetes.env && cd / && ";
        student.ok(variables + "kubectl create configmap kept");
        String andBack =
                "; jarnetes snapshot save first; k delete configmap kept; jarnetes snapshot restore first";
        student.ok(TOOLS + "bash -ec '" + COURSES_BACKUP + andBack + "'");
        String keys = variables + "etcdctl get /registry/configmaps/default --prefix --keys-only";
        student.ok(
                variables
                        + Tools.PATIENT_ETCDCTL
                        + "etcdctl user add root:pw && etcdctl user grant-role root root && etcdctl auth enable");
        student.ok("docker compose down");
        // The lab's own folder has the same data, and builds nothing again.
        assertThat(in("compose/06-all-in-one", "docker compose up -d")).doesNotContain("naming to");
        repairFromTheToolsShell();
        assertThat(student.ok(keys)).contains("/kept");
        student.ok("docker compose down --volumes");
        student.ok(
                """
                echo '{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}' > compose/06-all-in-one/policy.yaml
                UP_FLAGS='--kube-apiserver-arg=audit-policy-file=/lab/policy.yaml --kube-apiserver-arg=audit-log-path=/data/jarnetes-data/audit.log' \
                LAB_ADDRESS=127.0.0.2 SAN=127.0.0.2 docker compose up -d --wait && rm compose/06-all-in-one/policy.yaml
                """);
        String remote = "compose/06-all-in-one/jarnetes-data/pki/remote.kubeconfig";
        assertThat(student.ok("kubectl --kubeconfig=" + remote + " get nodes,configmaps"))
                .contains("node-0")
                .doesNotContain("kept");
        student.ok("grep -q /api/v1/nodes compose/06-all-in-one/jarnetes-data/audit.log");
        student.ok("test -f compose/06-all-in-one/jarnetes-data/snapshots/first.zip");
    }

    /** etcd's authentication locks the API server out. */
    private static void repairFromTheToolsShell() {
        assertThat(student.until("docker logs jarnetes", "after the repair"))
                .contains("grant-role", "docker compose run --rm tools");
        student.ok("! docker exec jarnetes /opt/lab/health");
        assertThat(student.ok(TOOLS + "bash -c 'console && ! jarnetes status'"))
                .contains("its cluster needs a repair", "token=", "grant-role");
        student.ok(
                TOOLS
                        + "bash -ec 'eval \"$(jarnetes env --allow-unready)\"; jarnetes member restart node;"
                        + " etcdctl --user root:pw auth disable; jarnetes env --wait 120'");
    }

    @Test
    void challengesOutliveTheToolsShell() {
        student.ok(
                "docker compose up -d --wait && bash tests/compose/src/test/testdata/challenges.sh");
        assertThat(in("compose/00-etcd", "! " + TOOLS + "jarnetes challenge list"))
                .contains("at the top of the repository");
    }

    @Test
    void onlyDownWithVolumesEmptiesAMember() {
        String lab = "compose/00-etcd";
        // Docker creates the folder again, as root.
        in(lab, "rm -r etcd0");
        assertThat(upAndNext(lab)).contains("foo\nHello World\n");
        assertThat(askTheConsole(lab)).contains("\"name\":\"etcd-1\"");
        in(lab, TOOLS + "etcdctl snapshot save etcd0/snapshot.db");
        String get = "docker compose up -d --wait && " + TOOLS + "etcdctl get foo";
        assertThat(in(lab, "docker compose down && " + get)).contains("Hello World");
        assertThat(in(lab, "docker compose down --volumes && " + get)).doesNotContain("Hello");
        assertThat(student.ok("docker logs etcd-0")).contains("snapshots/before-start-over-1");
        in(lab, "member stop 0 && member rm 0 && mv etcd0/snapshots/*-1/member etcd0/");
        assertThat(in(lab, get)).contains("Hello World");

        // Data that the user has put there stays, like that of a version without this rule.
        in(lab, "docker compose down --volumes && member rm 0");
        in(lab, "member restore etcd0/snapshot.db 0");
        assertThat(in(lab, get)).contains("Hello World");
        in(lab, "git checkout etcd0");
    }

    @Test
    void aClusterThatHasLostItsVolumeCanBeRestored() {
        String up = "UP_FLAGS=--members=1 docker compose up -d --wait && ";
        student.ok(up + TOOLS + "kubectl create secret generic homework --from-literal=a=b");
        student.ok("docker compose kill && docker compose down --volumes");
        student.ok(up + "! " + TOOLS + "kubectl get secret homework");

        Matcher advice =
                Pattern.compile("tools' shell: (jarnetes .*)")
                        .matcher(student.ok("docker logs jarnetes"));
        assertThat(advice.find()).isTrue();
        student.ok(TOOLS + advice.group(1));
        student.ok(TOOLS + "kubectl get secret homework");
    }

    @Test
    void startOverDeletesOnlyTheClustersOfThisClone() {
        student.ok("bash tests/compose/src/test/testdata/start-over.sh");
    }

    @Test
    void aPrebuiltImageIsNeverCompiled() {
        String image = "127.0.0.1:%d/us/jarnetes:1".formatted(TestPorts.take(1).getFirst());
        String with = "export JARNETES_IMAGE=" + image + " && ";
        String lab = "compose/00-etcd";
        assertThat(in(lab, with + "! docker compose create"))
                .contains(image, "connection refused")
                .doesNotContain("apt-get");
        assertThat(in("compose/11-kubeadm", with + "! docker compose build master"))
                .contains(image + "-worker", "connection refused")
                .doesNotContain("apt-get");
        student.ok("docker tag jarnetes " + image);
        try {
            assertThat(in(lab, with + "docker compose create --build")).doesNotContain("apt-get");
            assertThat(in(lab, "docker compose ps --all --format '{{.Image}}'").lines())
                    .containsOnly(image);
            assertThat(in(lab, "! member start 0 --no-such-flag"))
                    .contains("etcd-0 has ended: Usage");
        } finally {
            student.ok("docker rmi --force --no-prune " + image);
        }
    }

    /** Like Docker Desktop's shared folders, a folder without write permission refuses the lock. */
    @Test
    void kubectlLocksItsKubeconfigOutsideTheSharedFolder() {
        String lab = "compose/10-hard-way";
        String set = "kubectl config set-context --current --namespace=";
        String read = " && grep namespace: certs/admin.kubeconfig";
        in(lab, "docker compose run --rm -T certs && chmod u-w certs");
        try {
            assertThat(in(lab, TOOLS + set + "first" + read)).contains("namespace: first");
            String typed = "export KUBECONFIG=$PWD/certs/admin.kubeconfig\n" + set + "second";
            assertThat(in(lab, "echo '" + typed + "' | " + TOOLS + "bash -i" + read))
                    .contains("namespace: second");
        } finally {
            in(lab, "chmod u+w certs");
        }
    }

    static Stream<Named<Runnable>> otherLabs() {
        return Stream.<Named<Runnable>>of(
                Named.of("TLS", FirstStartTest::withTls),
                Named.of("static Pods", FirstStartTest::theExamsRestore),
                Named.of("control plane", FirstStartTest::theControlPlaneOnItsCluster),
                Named.of("workshop", FirstStartTest::theWorkshopsFolders));
    }

    @ParameterizedTest
    @MethodSource
    void otherLabs(Runnable lab) {
        lab.run();
    }

    private static void theExamsRestore() {
        student.ok("UP_FLAGS='--static-pods --members=1' docker compose up -d --wait");
        student.until("docker compose logs guide", LAST_LINE);
        String restore =
                """
                kubectl -n kube-system describe pod etcd-controlplane
                kubectl create configmap precious
                %s
                kubectl delete configmap precious
                etcdutl snapshot restore /tmp/f --data-dir /var/lib/etcd-from-backup
                sed -i "s| path: /var/lib/.*| path: /var/lib/etcd-from-backup|" /etc/kubernetes/manifests/etcd.yaml
                until kubectl get configmap precious && jarnetes status; do [ $SECONDS -lt 240 ]; sleep 1; done
                """
                        .formatted(COURSES_BACKUP);
        assertThat(student.ok(TOOLS + "bash -ec '" + restore + "'"))
                .contains("--cert-file=/etc/kubernetes/pki/etcd/server.crt");
    }

    private static void withTls() {
        assertThat(upAndNext("compose/03-etcd-tls").lines())
                .filteredOn(line -> line.contains("is healthy"))
                .hasSize(3);
    }

    private static void theControlPlaneOnItsCluster() {
        assertThat(upAndNext("compose/01-etcd-cluster")).contains("etcd-1", "etcd-2", "etcd-3");
        assertThat(upAndNext("compose/02-control-plane")).contains("/registry/namespaces/default");
        assertThat(upAndNext("compose/04-second-apiserver")).containsPattern("kubernetes +IPv4");
    }

    private static void theWorkshopsFolders() {
        String cluster = "compose/etcd-playground/01-cluster";
        upAndNext(cluster);
        assertThat(upAndNext("compose/etcd-playground/02-control-panel"))
                .contains("/registry/namespaces/default");
        for (String member : List.of("member", TOOLS + "member")) {
            assertThat(in(cluster, member + " start 3")).contains("etcd-3 already runs");
            in(cluster, member + " stop 3");
            assertThat(student.ok("docker ps --format '{{.Names}}'")).doesNotContain("etcd-3");
            in(cluster, member + " start 3");
        }
    }
}

package io.jarnetes.tests.workers;

import static io.jarnetes.tests.workers.ExamLab.UP;
import static io.jarnetes.tests.workers.WorkerLab.quoted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jarnetes.cluster.workers.Addon;
import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.provider.MethodSource;

/** What a student does with the exam lab from the host: starts, stops, add-ons and the console. */
@Tag("workers")
class ExamLabTest {

    private static final String WEB =
            """
            kubectl create deployment web --image=localhost/busybox:1 -- sh -c 'echo Hello > index.html; exec httpd -f'
            kubectl create service nodeport web --tcp=80 --node-port=30080
            kubectl wait deployment/web --for=condition=Available --timeout=5m
            """;

    private static final String BY_NAME =
            "retry kubectl exec deployment/web -- wget -T 2 -qO- web.default.svc.cluster.local";

    /** Succeeds once the add-ons that are on by default work. */
    private static final String DEFAULT_ADDONS =
            """
            retry kubectl top node controlplane; retry kubectl top node node01
            retry curl -m 2 controlplane:30080
            kubectl create -f - <<< '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: none}, spec: {podSelector: {}}}'
            retry sh -c 'curl -sSm 2 controlplane:30080 2>&1 | grep "timed out"'
            kubectl delete networkpolicy none
            retry curl -m 2 controlplane:30080
            """;

    private static final String INGRESS =
            """
            kubectl create ingress web --rule='/*=web:80' --class=traefik
            retry sh -c 'curl -m 2 "$(kubectl get ingress web -o jsonpath={.status..ip})" | grep Hello'
            kubectl create ingress other --rule='/*=web:80' --class=nginx 2>&1 | grep 'no IngressClass nginx'
            """;

    private static final String LOAD_BALANCER =
            """
            kubectl expose deployment web --name=outside --port=80 --type=LoadBalancer
            retry sh -c 'curl -m 2 "$(kubectl get service outside -o jsonpath={.status..ip})" | grep Hello'
            """;

    private static final String FILES =
            "/data/mine /etc/kubernetes/mine /mnt/mine /opt/mine /root/mine";

    static Stream<Named<ThrowingConsumer<ExamLab>>> journeys() {
        return Cases.of(
                Stream.of(
                        Named.of("restarts", ExamLabTest::keepsItsDataUntilItsVolumesGo),
                        Named.of("interrupted-start", ExamLabTest::finishesAnInterruptedStart),
                        Named.of("failed-start", ExamLabTest::namesWhatHasFailed),
                        Named.of("broken-cluster", ExamLabTest::letsIntoABrokenCluster),
                        Named.of("from-the-host", ExamLabTest::servesTheHost),
                        Named.of("addons", ExamLabTest::addsAndRemovesAddons),
                        Named.of("last-release", ExamLabTest::opensTheLabOfTheLastRelease)));
    }

    @CaseTest
    @MethodSource
    void journeys(ThrowingConsumer<ExamLab> steps) throws Throwable {
        try (ExamLab lab = new ExamLab()) {
            steps.accept(lab);
        }
    }

    private static void keepsItsDataUntilItsVolumesGo(ExamLab lab) {
        lab.onHost(UP);
        lab.inShell(WEB + "touch %1$s; ssh node01 touch %1$s".formatted(FILES));
        // `kill` is what a crash of Docker or of its machine does.
        for (String stop : List.of("stop", "kill", "down")) {
            lab.onHost("docker compose " + stop + " && " + UP);
            assertThat(lab.inShell("ls %1$s; ssh node01 ls %1$s; %2$s".formatted(FILES, BY_NAME)))
                    .as("after %s", stop)
                    .endsWith("/root/mine\nHello\n");
        }
        lab.onHost("docker compose down --volumes && " + UP);
        assertThat(lab.inShell("kubectl get deployments; ls /opt"))
                .contains("No resources found")
                .doesNotContain("mine");
    }

    /** Each start is killed in the middle of the step that the one before didn't reach. */
    private static void finishesAnInterruptedStart(ExamLab lab) {
        String killOnceItExists =
                """
                docker compose up --detach --no-build controlplane node01 &&
                  docker compose exec -T %s sh -c 'until [ -e %s ]; do sleep 0.1; done' &&
                  docker compose kill
                """;
        lab.onHost(killOnceItExists.formatted("controlplane", "/var/lib/exam/images.sources"));
        lab.onHost(killOnceItExists.formatted("controlplane", "/var/lib/etcd/member/wal"));
        lab.onHost(killOnceItExists.formatted("node01", "/etc/kubernetes/kubelet.conf"));
        lab.onHost(UP);
        assertThat(lab.inShell("kubectl get nodes -o name\n" + WEB + BY_NAME))
                .startsWith("node/controlplane\nnode/node01\n")
                .endsWith("Hello\n");
    }

    private static void namesWhatHasFailed(ExamLab lab) {
        String logs = " && docker compose logs controlplane";
        assertThat(lab.onHost("! ADDONS=dashboard " + UP + logs))
                .contains(
                        "dashboard: choose from " + Addon.choices(),
                        "the step \"Checking ADDONS\" has failed");
        assertThat(lab.onHost("! docker compose run --rm -T tools true"))
                .contains("controlplane has ended with status 1", "docker compose logs");

        lab.onHost("docker compose down");
        assertThat(lab.onHost("export NODE_NETWORK=172.16.99; ! " + UP + " && docker compose logs"))
                .contains("is now at 172.16.99.", "Set NODE_NETWORK as before");
    }

    private static void letsIntoABrokenCluster(ExamLab lab) {
        lab.onHost(UP);
        lab.inShell(
                """
                edit kube-apiserver s/--allow-privileged/--allow-nothing/
                mv /etc/kubernetes/pki/ca.key ~/
                ssh node01 'echo broken >> /etc/containerd/config.toml'
                """);
        assertThat(lab.onHost("docker compose stop && " + UP + " && docker compose logs"))
                .contains("DNS doesn't answer or a node isn't ready", "The node starts anyway");
        assertThat(lab.inShell("ssh node01 journalctl --boot --unit=containerd"))
                .contains("Failed to start");
        String repair =
                """
                ssh node01 sed -i /^broken/d /etc/containerd/config.toml
                undo kube-apiserver
                worker restart kubelet
                quietly kubectl get --raw /readyz
                retry sh -c 'ip route | grep "^10.244.1.0/24 via"'
                """;
        lab.inShell(repair);
    }

    private static void servesTheHost(ExamLab lab) {
        lab.onHost(UP);
        lab.inShell(WEB);
        String copy =
                "docker compose cp .env %1$s/mine && docker compose cp %1$s/mine back && cmp .env back";
        for (String folder :
                List.of("controlplane:/root", "node01:/opt", "node01:/etc/kubernetes")) {
            lab.onHost(copy.formatted(folder));
        }
        lab.inShell(
                "grep OFFLINE /root/mine && ssh node01 grep OFFLINE /opt/mine /etc/kubernetes/mine");
        String curl =
                "curl --silent --fail --noproxy '*' --retry 60 --retry-delay 1 --retry-all-errors ";
        assertThat(lab.onHost(curl + "127.0.0.1:" + lab.nodePort())).isEqualTo("Hello\n");
        assertThat(lab.onHost("docker compose ps --format '{{.Ports}}'").lines())
                .filteredOn(ports -> ports.contains("->"))
                .hasSize(2)
                .allMatch(ports -> ports.startsWith("127.0.0.1:"));

        String ask =
                """
                address=$(docker compose run --rm -T tools console | grep -o 'http://.*')
                %s --header "Authorization: Bearer ${address#*=}" \\
                  "${address%%/*}/api/registry/object?key=/registry/deployments/default/web"
                """;
        assertThat(lab.onHost(ask.formatted(curl))).contains("protobuf", "localhost/busybox:1");

        String load =
                """
                tar -c compose.yaml | docker import - "localhost/${PWD##*/}:1" &&
                  docker compose run --rm -T tools jarnetes load "localhost/${PWD##*/}:1" &&
                  docker rmi "localhost/${PWD##*/}:1"
                """;
        lab.onHost(load);
        assertThat(lab.inShell("{ crictl images; ssh node01 crictl images; } | grep -c /exam"))
                .isEqualTo("2\n");

        // Docker would have killed a node that was too slow.
        assertThat(
                        lab.onHost(
                                "docker compose stop &> /dev/null; docker compose ps --all --format '{{.ExitCode}}' controlplane node01"))
                .isEqualTo("0\n0\n");
    }

    private static void addsAndRemovesAddons(ExamLab lab) {
        lab.onHost(UP);
        lab.inShell(WEB + DEFAULT_ADDONS);
        assertThat(lab.inShell("kubectl create ingress early --rule='/early=web:80'"))
                .contains("Warning", "ADDONS=ingress");
        boolean ingress =
                TraefikImage.provide(
                        lab.onHost("docker compose ps -q controlplane node01").lines().toList());
        // The second start names none, and keeps them.
        lab.onHost("ADDONS=%s %s && %2$s".formatted(ingress ? "ingress" : "load-balancer", UP));
        lab.inShell(LOAD_BALANCER + (ingress ? INGRESS : "") + "retry kubectl top node node01");
        // The rest of what `up` gives its workers would be no default of kubeadm.
        assertThat(lab.inShell("kubectl get storageclasses,daemonsets -A -o name"))
                .contains("kube-proxy")
                .doesNotContain("/standard", "coredns");

        lab.onHost("ADDONS=none " + UP);
        String gone =
                """
                kubectl -n kube-system wait --for=delete configmap/jarnetes-addons --timeout=5m
                kubectl get daemonsets,deployments,services -A
                """;
        assertThat(lab.inShell(gone))
                .contains("<pending>")
                .doesNotContain("metrics-server", "kube-network-policies", "traefik");
    }

    private static void opensTheLabOfTheLastRelease(ExamLab lab) {
        String top = quoted(Checkout.root().toString());
        assumeTrue(
                lab.onHost("git -C " + top + " cat-file -t 9010556e || true").equals("commit\n"),
                "a shallow clone lacks the release");
        String released = "export COMPOSE_FILE=released.yaml:compose.override.yaml; ";
        lab.onHost(
                "%1$s/tests/workers/src/test/testdata/workers/released-lab %1$s %2$s; %3$s"
                        .formatted(
                                top, quoted(UpstreamPrograms.folder().toString()), released + UP));
        String work = WEB + "touch %1$s; ssh node01 touch %1$s".formatted(FILES);
        lab.onHost(released + "docker compose exec -T controlplane bash -lec " + quoted(work));

        lab.onHost(UP);
        String moved =
                """
                ls %1$s; ssh node01 ls %1$s
                retry sh -c '! kubectl get nodes,pods -A -o yaml | grep -E "(image|kubeletVersion): .*(1.34.3|1.8.4|3.6.5)"'
                kubeadm upgrade plan 2>&1 | grep 'Cluster version: 1.37'
                """;
        assertThat(lab.inShell(moved.formatted(FILES) + DEFAULT_ADDONS + BY_NAME))
                .endsWith("Hello\n");
    }
}

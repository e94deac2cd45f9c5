package io.jarnetes.tests.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.labs.Containers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testcontainers.containers.GenericContainer;

/** Breaks worker-2 or the control plane. After each test, the worker's Pod must answer again. */
@Tag("workers")
@ExtendWith(SharedLab.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WorkerFailuresTest {

    private static final String EXPIRED_TOKEN =
            """
            kubectl -n kube-system create secret generic bootstrap-token-expire \
              --type=bootstrap.kubernetes.io/token --from-literal=token-id=expire \
              --from-literal=token-secret=0123456789abcdef \
              --from-literal=usage-bootstrap-authentication=true \
              --from-literal=expiration=2001-01-01T00:00:00Z
            """;

    private final WorkerLab lab;
    private final WebPods pods;

    WorkerFailuresTest(WorkerLab lab) {
        this.lab = lab;
        pods = WebPods.in(lab, "failures");
    }

    @BeforeAll
    void start() {
        pods.create("bystander", "worker-1").create("victim", "worker-2").awaitReady();
    }

    @AfterEach
    void awaitRecovery() {
        pods.until("exec victim -- wget -qO- 127.0.0.1:8080", "victim\n");
    }

    @AfterAll
    void stop() {
        pods.delete();
        lab.awaitReady();
    }

    private void onWorker(String script) {
        lab.compose("exec -T worker-2 bash -ec " + WorkerLab.quoted(script));
    }

    private String failure(String line) {
        Tools.Result result = lab.tools().run(pods.kubectl(line));
        assertThat(result.status()).as(result.output()).isNotZero();
        return result.output();
    }

    @Test
    void aKubeletThatSignsItsOwnCertificateIsRefused() {
        String set = "sed -i '/^serverTLSBootstrap/s/ .*/ %s/' /var/lib/kubelet/config.yaml";
        onWorker(set.formatted(false) + "; worker restart kubelet");
        try {
            pods.until("logs victim", "x509");
            assertThat(failure("exec victim -- true")).contains("x509");
        } finally {
            onWorker(set.formatted(true) + "; worker restart kubelet");
        }
    }

    @Test
    void aKubeletThatHangsFailsOnlyItsOwnRequests() {
        onWorker("systemctl kill --signal=STOP kubelet");
        try {
            var hanging = CompletableFuture.supplyAsync(() -> failure("exec victim -- true"));
            assertThat(pods.ok("exec bystander -- hostname")).isEqualTo("bystander\n");
            assertThat(hanging.join()).contains("error dialing backend", "timeout");
        } finally {
            onWorker("systemctl kill --signal=CONT kubelet");
        }
    }

    @Test
    void aKilledWorkerEndsItsExecAndReturnsAtAnotherAddress() throws Exception {
        String command = pods.kubectl("exec victim -- sh -c 'touch /tmp/begun; sleep 1d'");
        var exec = CompletableFuture.supplyAsync(() -> lab.tools().run(command));
        pods.until("exec victim -- ls /tmp", "begun");
        assertThat(exec).isNotDone();
        String address = lab.compose("exec -T worker-2 hostname -i");
        lab.compose("kill worker-2");
        try {
            exec.get(3, TimeUnit.MINUTES);
        } finally {
            startAtAnotherAddress(address);
        }
        awaitRecovery();
        pods.until("get --raw /api/v1/namespaces/failures/pods/victim:8080/proxy/", "victim\n");
    }

    /**
     * Docker hands out the lowest free address, so other containers take those up to the old one.
     */
    private void startAtAnotherAddress(String old) {
        List<GenericContainer<?>> others = new ArrayList<>();
        try {
            do {
                assertThat(others).hasSizeLessThan(10);
                others.add(
                        Containers.of(Containers.WORKER_IMAGE, "/bin/sleep", "1h")
                                .withNetworkMode(lab.network()));
                others.getLast().start();
            } while (!lab.tools()
                    .ok("docker exec " + others.getLast().getContainerId() + " hostname -i")
                    .equals(old));
        } finally {
            lab.compose("start worker-2");
            others.forEach(GenericContainer::close);
        }
    }

    @Test
    void aUserWhoMayOnlyGetRunsNoCommand() {
        pods.ok("create role reader --verb=get --resource=pods,pods/exec");
        pods.ok("create rolebinding reader --role=reader --user=reader");
        pods.until("--as=reader get pod victim -o name", "pod/victim");

        assertThat(failure("--as=reader exec victim -- touch /tmp/intruded"))
                .contains("cannot create resource \"pods/exec\"");
        assertThat(failure("--as=reader logs victim")).contains("cannot get resource \"pods/log\"");
        assertThat(pods.ok("exec victim -- ls /tmp")).doesNotContain("intruded");
    }

    @Test
    void aWorkerWithAnExpiredTokenSaysSoAndJoinsWithANewOne() {
        String file = "'" + lab.folder().resolve("jarnetes-data/join/bootstrap.kubeconfig") + "'";
        String saved = "'" + lab.folder().resolve("saved.kubeconfig") + "'";
        String since = lab.compose("exec -T worker-2 date +%s").strip();
        String logs = "docker logs --since " + since + " " + lab.container("worker-2");
        lab.tools().ok(EXPIRED_TOKEN + "cp -p " + file + " " + saved);
        try {
            lab.tools().ok("sed -i 's/token: .*/token: expire.0123456789abcdef/' " + file);
            onWorker("rm /var/lib/kubelet/pki/kubelet-client-*");
            lab.tools().until(logs + " |& grep 'bootstrap token'", s -> s.contains("logged in"));
            onWorker("[ ! -e /var/lib/kubelet/pki/kubelet-client-current.pem ]");
        } finally {
            lab.tools().ok("mv " + saved + " " + file);
        }
    }

    @Test
    void podsOutliveTheControlPlane() {
        pods.ok("exec victim -- touch /tmp/before");
        String page = "exec -T worker-1 curl -sS --noproxy '*' " + pods.address("victim") + ":8080";
        lab.compose("stop control-plane");
        try {
            assertThat(lab.compose(page)).isEqualTo("victim\n");
        } finally {
            lab.awaitReady();
        }
        pods.until("exec victim -- ls /tmp", "before");
        pods.create("later", "worker-2").awaitReady();
    }
}

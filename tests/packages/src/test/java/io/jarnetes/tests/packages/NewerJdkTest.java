package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import io.jarnetes.tests.support.scenarios.LongTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every program, and every way to start one, on a JDK that is newer than the one we tune for. */
@Tag("scripts")
@LongTest
class NewerJdkTest {

    @TempDir Path dir;

    private String run(String script) {
        return Tools.of(
                        Map.of(
                                "JAVA_HOME", UpstreamPrograms.path("newer-jdk/home").toString(),
                                "TOP", Checkout.root().toString()))
                .patient()
                .ok("set -e; cd " + dir + "\n" + script);
    }

    /** {@code up} runs all servers. */
    @Test
    void aControlPlaneRunsADeployment() {
        assertThat(
                        run(
                                """
                                trap '"$TOP/hack/run" stop' EXIT
                                "$TOP/hack/run" up --detach --ephemeral-ports --members=1 --nodes=1
                                . jarnetes-data/jarnetes.env
                                kubectl create deployment web --image=nginx
                                kubectl rollout status deployment/web
                                "$TOP/hack/run" etcdctl snapshot save backup.db --dial-timeout=2m
                                "$TOP/hack/run" open backup.db -- kubectl get deployments
                                """))
                .containsPattern("web +1/1")
                .doesNotContain("WARNING");
    }

    @Test
    void theLaunchersStartEveryProgram() {
        assertThat(run("\"$TOP/hack/install\" bin && bin/jarnetes launchers copy"))
                .contains("this Java gets no tuning flags");
        assertThat(run("bin/etcd --version")).startsWith("etcd Version: 3.");
        assertThat(run("copy/etcdctl version")).startsWith("etcdctl version: 3.");
        assertThat(run("copy/etcdutl version")).startsWith("etcdutl version: 3.");
        assertThat(run("copy/jarnetes node --help")).contains("--kubeconfig");
        for (String server : List.of("apiserver", "controller-manager", "scheduler")) {
            assertThat(run("copy/kube-" + server + " --version")).startsWith("Kubernetes v1.");
        }
    }
}

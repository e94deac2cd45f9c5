package io.jarnetes.tests.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real Helm 3 and 4 install, upgrade and remove a chart with a database. */
@Tag("kubernetes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HelmTest {

    private static final Path CHART = Path.of("src/test/testdata/chart").toAbsolutePath();

    private ControlPlane cluster;
    private Tools tools;

    @BeforeAll
    void start(@TempDir Path dir) {
        cluster =
                ControlPlane.start(
                        UpOptions.ephemeral(dir.resolve("data")).withCheckedPods(),
                        Progress.silent());
        tools = Tools.ofUp(cluster.kubeconfig());
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"helm-3", "helm-4"})
    void aDatabaseIsInstalledTestedUpgradedAndUninstalled(String version) {
        String in = " --namespace " + version;
        String helm = UpstreamPrograms.path(version + "/usr/bin/helm") + in + " ";
        String kubectl = "kubectl" + in + " ";
        String wait = " --wait --timeout 50s";

        tools.ok(helm + "install db " + CHART + " --create-namespace" + wait);
        assertThat(tools.ok(kubectl + "get pvc data-db-0 --no-headers"))
                .containsPattern("data-db-0 +Bound +pvc-[0-9a-f-]+ +1Gi +RWO +standard");
        assertThat(tools.ok(kubectl + "get job db-migrate --no-headers")).contains("1/1");

        assertThat(tools.ok(helm + "test db --timeout 50s"))
                .containsPattern("TEST SUITE: +db-connection")
                .containsPattern("Phase: +Succeeded");

        tools.ok(helm + "upgrade db " + CHART + " --set replicas=2" + wait);
        assertThat(tools.ok(kubectl + "get sts db --no-headers")).contains("2/2");

        tools.ok(helm + "uninstall db" + wait);
        // The claims of a StatefulSet stay, with their data.
        assertThat(tools.ok(kubectl + "get pvc --no-headers")).contains("data-db-0", "data-db-1");
        tools.ok(kubectl + "delete pvc --all --timeout=50s");
        tools.until("kubectl get pv", text -> !text.contains(version + "/data-db-"));
    }

    /** Both hooks run at the install too, where they must not fail. */
    @Test
    void aTestThatWasNotRunFails() {
        String helm = UpstreamPrograms.path("helm-3/usr/bin/helm") + " --namespace checks ";
        Path chart = CHART.resolveSibling("chart-of-checks");
        tools.ok(helm + "install c " + chart + " --create-namespace --wait --timeout 50s");
        for (String name : List.of("pod", "job")) {
            assertThat(tools.ok(helm + "test c --timeout 50s --filter name=" + name + " || true"))
                    .containsPattern("TEST SUITE: +" + name + "\n.*\n.*\nPhase: +Failed");
        }
        assertThat(tools.ok("kubectl -n checks get pods")).containsPattern("job-\\w+ +0/1 +NotRun");
        assertThat(tools.ok("kubectl -n checks logs pod")).contains("\"wget\" was not run");
    }
}

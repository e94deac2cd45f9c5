package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This module's class path has neither the tools nor the launcher. */
class WithoutToolsTest {

    @Test
    void aControlPlaneStartsAndServes(@TempDir Path dir) {
        StartPlan plan =
                new StartPlan(UpOptions.ephemeral(dir).withMembers(1), StartPlan.Tools.NONE);
        try (RunningCluster cluster =
                        ClusterSetup.start(plan, Progress.silent(), new CompletableFuture<>());
                ApiProbe api =
                        ApiProbe.administrator(
                                cluster.apiServer(), cluster.pki(), ApiProbe.STARTING)) {
            assertThat(api.ask("/api/v1/nodes").items()).hasSize(plan.options().nodes());
        }
    }
}

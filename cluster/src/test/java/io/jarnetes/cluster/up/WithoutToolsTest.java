package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.ObservedMember;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.text.StartProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** This module's class path has neither the tools nor the launcher. */
@Tag("slow")
@Tag("integration")
class WithoutToolsTest {

    @Test
    void aControlPlaneStartsAndServes(@TempDir Path dir) {
        StartPlan plan =
                new StartPlan(ClusterSpec.ephemeral(dir).withMembers(1), StartPlan.Tools.NONE);
        try (RunningCluster cluster =
                        ClusterSetup.start(
                                plan, StartProgress.silent(), new CompletableFuture<>());
                ApiProbe api =
                        ApiProbe.administrator(
                                cluster.lines().apiserverUrl(), cluster.pki(), ApiProbe.STARTING)) {
            assertThat(api.ask("/api/v1/nodes").items()).hasSize(plan.spec().nodes());
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a folder with open files can't be moved")
    void aControlPlaneEndsWithItsDirectory(@TempDir Path home) throws IOException {
        Path dir = home.resolve("data");
        ClusterSpec spec =
                ClusterSpec.ephemeral(dir)
                        .withMembers(1)
                        .withComponents(new ComponentOptions(true, Map.of(), true));
        try (RunningCluster cluster =
                        ClusterSetup.start(
                                new StartPlan(spec, StartPlan.Tools.NONE),
                                StartProgress.silent(),
                                new CompletableFuture<>());
                Observer observer = Observer.of(dir)) {
            ObservedMember member = observer.members().getFirst();
            assertThat(member.isCurrentNow()).isTrue();
            Files.move(dir, home.resolve("moved"));
            assertThat(cluster.failed().join()).isEqualTo("the data directory " + dir + " is gone");
            assertThat(member.isCurrentNow()).isFalse();
        }
        assertThat(dir).doesNotExist();
    }
}

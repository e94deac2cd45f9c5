package io.jarnetes.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.control.Request;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.up.ClusterSetup;
import io.jarnetes.cluster.up.RunningCluster;
import io.jarnetes.cluster.up.StartPlan;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.launcher.Commands;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ObserverTest {

    private static RunningCluster start(ClusterSpec options) {
        ClusterSpec small =
                options.withMembers(1)
                        .withNodes(0)
                        .withComponents(new ComponentOptions(true, Map.of(), true));
        return ClusterSetup.start(
                new StartPlan(small, StartPlan.Tools.NONE),
                StartProgress.silent(),
                new CompletableFuture<>());
    }

    @Test
    void aMemberThatRefusesAnonymousCallsStillShowsItsRoleAndVersion(@TempDir Path dir)
            throws Exception {
        try (RunningCluster cluster =
                        start(ClusterSpec.ephemeral(dir).with(draft -> draft.insecureEtcd = true));
                Observer observer = Observer.of(dir)) {
            cluster.control().execute(Request.stop("kube-apiserver"));
            for (String words : List.of("user add root:secret", "auth enable")) {
                String line =
                        words
                                + " --command-timeout=5m --dial-timeout=5m --endpoints="
                                + cluster.lines().etcdEndpoints().getFirst();
                assertThat(
                                Commands.run(
                                                new EtcdctlProgram(InputStream.nullInputStream()),
                                                line.split(" "))
                                        .status())
                        .isZero();
            }
            ObservedMember member = observer.members().getFirst();
            assertThat(member.status()).isEmpty();
            assertThat(member.leads()).isTrue();
            assertThat(member.version()).startsWith("3.");
        }
    }

    @Test
    void aRepairedKeyIsUsedInTheSameRound(@TempDir Path dir) throws Exception {
        try (RunningCluster cluster = start(ClusterSpec.ephemeral(dir));
                Observer observer = Observer.of(dir, Duration.ofMinutes(5))) {
            ObservedMember member = observer.members().getFirst();
            Path key = cluster.pki().key(EtcdAccess.CLIENT);
            Path moved = Files.move(key, dir.resolve("moved.key"));
            assertThat(member.health()).isEqualTo(Health.UNKNOWN);
            assertThat(member.databaseBytes()).isZero();
            Files.move(moved, key);
            assertThat(member.statusNow()).isPresent();
        }
    }

    @Test
    @Timeout(300)
    void aMemberThatEndsDuringARoundIsNotWaitedFor(@TempDir Path dir) {
        try (RunningCluster cluster = start(ClusterSpec.ephemeral(dir));
                Observer observer = Observer.of(dir, Duration.ofHours(1))) {
            ObservedMember member = observer.members().getFirst();
            assertThat(member.health()).isEqualTo(Health.OK);
            cluster.control().execute(Request.stop("kube-apiserver"));
            cluster.control().execute(Request.stop("etcd-1"));

            assertThat(member.list()).isEmpty();
            assertThat(member.deniesApiServer()).isEmpty();
            assertThat(member.health()).as("the first answer").isEqualTo(Health.OK);
            assertThat(member.healthNow()).isEqualTo(Health.SILENT);
        }
    }

    @Test
    void aPausedMemberIsNotWaitedFor(@TempDir Path dir) {
        try (RunningCluster cluster = start(ClusterSpec.ephemeral(dir))) {
            cluster.control().execute(new Request.Act(MemberAction.PAUSE, List.of("etcd-1")));
            try (Observer observer = Observer.of(dir, Duration.ofHours(1))) {
                assertThat(observer.members().getFirst().health()).isEqualTo(Health.SILENT);
            }
        }
    }
}

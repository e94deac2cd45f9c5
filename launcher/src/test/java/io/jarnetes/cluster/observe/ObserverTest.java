package io.jarnetes.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.launcher.ComponentOptions;
import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ObserverTest {
    @Test
    @Timeout(300)
    void aMemberThatEndsDuringARoundIsNotWaitedFor(@TempDir Path dir) {
        UpOptions options =
                UpOptions.ephemeral(dir)
                        .withMembers(1)
                        .withNodes(0)
                        .withComponents(new ComponentOptions(true, Map.of()));
        try (ControlPlane cluster = ControlPlane.start(options, Progress.silent());
                Observer observer = Observer.of(dir, Duration.ofHours(1))) {
            ObservedMember member = observer.members().getFirst();
            assertThat(member.health()).isEqualTo(Health.OK);
            cluster.stopComponent("kube-apiserver");
            cluster.stopComponent("etcd-1");

            assertThat(member.list()).isEmpty();
            assertThat(member.deniesApiServer()).isEmpty();
            assertThat(member.health()).as("the first answer").isEqualTo(Health.OK);
            assertThat(member.healthNow()).isEqualTo(Health.SILENT);
        }
    }
}

package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.tests.support.Tools;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two control planes in one JVM don't affect each other. */
@Tag("kubernetes")
class TwoControlPlanesTest {

    @TempDir Path dir;

    @Test
    void eachHasItsOwnObjects() {
        UpOptions left = UpOptions.ephemeral(dir.resolve("left")).withMembers(1).withNodes(1);
        UpOptions right = UpOptions.ephemeral(dir.resolve("right")).withMembers(1).withNodes(0);
        try (ControlPlane first = ControlPlane.start(left, Progress.silent());
                ControlPlane second = ControlPlane.start(right, Progress.silent())) {
            Tools.ofUp(first.kubeconfig()).ok("kubectl create namespace left");
            Tools.ofUp(second.kubeconfig()).ok("kubectl create namespace right");
            assertThat(Tools.ofUp(first.kubeconfig()).ok("kubectl get ns,nodes -o name"))
                    .contains("namespace/left", "node/node-0")
                    .doesNotContain("namespace/right");
            assertThat(Tools.ofUp(second.kubeconfig()).ok("kubectl get ns,nodes -o name"))
                    .contains("namespace/right")
                    .doesNotContain("namespace/left", "node/");
            assertThat(
                            Tools.ofUp(second.kubeconfig())
                                    .run("kubectl --server=" + first.apiServer() + " get ns")
                                    .status())
                    .isNotZero();
            assertThatThrownBy(() -> ControlPlane.start(left, Progress.silent()))
                    .hasMessageContaining("is in use by a running jarnetes");
        }
    }
}

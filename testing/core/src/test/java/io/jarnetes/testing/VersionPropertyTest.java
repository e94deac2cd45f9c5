package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("packages")
@Isolated
class VersionPropertyTest {

    @BeforeEach
    void choose() {
        System.setProperty(EmulatedVersion.PROPERTY, "1.33");
    }

    @AfterEach
    void forget() {
        System.clearProperty(EmulatedVersion.PROPERTY);
    }

    @Test
    void theClusterHasTheChosenVersionAndResets() {
        try (JarnetesCluster cluster = JarnetesCluster.start()) {
            KubernetesClient client = cluster.client();
            assertThat(client.getApiGroup("resource.k8s.io")).isNull();
            cluster.awaitReady(client.resource(ClusterTest.deployment("web", 1)).create());
            cluster.reset();
            assertThat(client.pods().list().getItems()).isEmpty();
            List.of("v1.33", "1.33.0", "kube=1.33")
                    .forEach(same -> EmulatedVersion.require(same, client));
            assertThatThrownBy(() -> EmulatedVersion.require("1.330", client))
                    .isInstanceOf(JarnetesException.class);
            assertThatThrownBy(() -> EmulatedVersion.require("1.32", client))
                    .hasMessageStartingWith("-Djarnetes.emulatedVersion=1.32: ");
        }
    }

    @Test
    void aVersionOutOfRangeFailsTheStart() {
        System.setProperty(EmulatedVersion.PROPERTY, "1.32");
        assertThatThrownBy(JarnetesCluster::start)
                .hasMessageContaining("emulation version 1.32 is not between [1.33, 1.37.0]");
    }

    @Test
    void aTestsOwnVersionWins() {
        List<String> own = List.of("--kube-apiserver-arg=emulated-version=1.35");
        assertThat(EmulatedVersion.of(new ClusterSettings(1, 2, false, false, List.of(), own)))
                .isEmpty();
    }
}

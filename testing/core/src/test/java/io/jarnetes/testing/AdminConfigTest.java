package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminConfigTest {

    @Test
    void hasTheTokenAndTheContextThatFabric8Reads(@TempDir Path dir) throws IOException {
        Files.writeString(dir.resolve("tokens.csv"), "c0ffee,admin,,\"system:masters\"\n");
        Path kubeconfig =
                Files.writeString(
                        dir.resolve("admin.kubeconfig"),
                        """
                        apiVersion: v1
                        clusters:
                        - cluster:
                            server: https://127.0.0.1:6443
                          name: kubernetes-the-hard-way
                        contexts:
                        - context:
                            cluster: kubernetes-the-hard-way
                            namespace: default
                            user: admin
                          name: jarnetes
                        current-context: jarnetes
                        kind: Config
                        preferences: {}
                        users:
                        - name: admin
                          user:
                            token: other
                        """);
        Config expected = Config.fromKubeconfig(kubeconfig.toFile());

        Config read = AdminConfig.read(dir);

        assertThat(read.getMasterUrl()).isEqualTo("http://127.0.0.1:6443/");
        assertThat(read.getNamespace()).isEqualTo(expected.getNamespace()).isEqualTo("default");
        assertThat(read.getOauthToken()).isEqualTo("c0ffee");
        assertThat(read.getCurrentContext().getName())
                .isEqualTo(expected.getCurrentContext().getName());
        assertThat(read.getCurrentContext().getContext())
                .usingRecursiveComparison()
                .ignoringFields("additionalProperties")
                .isEqualTo(expected.getCurrentContext().getContext());
    }
}

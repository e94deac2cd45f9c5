package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.jarnetes.testing.JarnetesTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@JarnetesTest(apiOnly = true)
class ApplicationTest {

    @Test
    void theApplicationWritesToTheTestCluster(KubernetesClient client) {
        assertEquals("hello", client.configMaps().withName("greeting").get().getData().get("text"));
    }

    @Test
    void otherClientsFindNoCluster() throws IOException {
        assertEquals(
                "kind: Config", Files.readString(Path.of(System.getenv("KUBECONFIG"))).strip());
    }
}

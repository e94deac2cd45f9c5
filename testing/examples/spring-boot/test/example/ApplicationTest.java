package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.jarnetes.testing.JarnetesTest;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@JarnetesTest(apiOnly = true)
class ApplicationTest {

    @Test
    void theApplicationWritesToTheTestCluster(KubernetesClient client) {
        assertEquals("hello", client.configMaps().withName("greeting").get().getData().get("text"));
    }
}

package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.jarnetes.testing.JarnetesTest;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.Test;

@QuarkusTest
@JarnetesTest(apiOnly = true)
class GreeterTest {

    @Test
    void theApplicationWritesToTheTestCluster(KubernetesClient client) {
        assertEquals("hello", client.configMaps().withName("greeting").get().getData().get("text"));
    }
}

package example;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.jarnetes.testing.JarnetesTest;
import io.jarnetes.testing.TestNamespace;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

/** The order of the two annotations doesn't matter. */
@JarnetesTest(apiOnly = true)
@QuarkusTest
class InjectedClientTest {

    @Inject KubernetesClient client;

    @Test
    void theApplicationSeesTheTestsNamespace(@TestNamespace String namespace) {
        assertNotNull(client.namespaces().withName(namespace).get());
    }
}

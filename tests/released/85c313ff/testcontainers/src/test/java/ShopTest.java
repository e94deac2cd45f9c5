import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.jarnetes.testing.JarnetesCluster;
import io.jarnetes.testing.JarnetesTest;
import io.jarnetes.testing.TestNamespace;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@JarnetesTest(apiOnly = true, load = "crd.yaml")
class ShopTest {

    @Group("example.org")
    @Version("v1")
    public static class Shop extends CustomResource<Void, Map<String, String>>
            implements Namespaced {}

    @Test
    void aFinalStatusIsReady(JarnetesCluster cluster, @TestNamespace String namespace) {
        for (Map<String, String> status :
                List.of(
                        Map.of("phase", "Forwarding"),
                        Map.of("state", "FailoverReady"),
                        Map.of("error", "none"),
                        Map.of("color", "blue"))) {
            Shop shop = new Shop();
            shop.getMetadata().setGenerateName("shop-");
            shop = cluster.client().resource(shop).inNamespace(namespace).create();
            shop.setStatus(status);
            shop = cluster.client().resource(shop).updateStatus();
            assertEquals(status, cluster.awaitReady(shop).getStatus());
        }
    }

    @Test
    void theDefaultConfigurationLeadsToTheCluster(@TestNamespace String namespace) {
        try (KubernetesClient own = new KubernetesClientBuilder().build()) {
            assertNotNull(own.namespaces().withName(namespace).get());
        }
    }
}

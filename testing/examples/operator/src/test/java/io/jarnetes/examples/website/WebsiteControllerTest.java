package io.jarnetes.examples.website;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.jarnetes.testing.JarnetesCluster;
import io.jarnetes.testing.JarnetesTest;
import io.jarnetes.testing.TestNamespace;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator on a real API server with its controllers and simulated nodes. */
@Tag("e2e")
@JarnetesTest(load = "websites.yaml")
class WebsiteControllerTest {

    private final JarnetesCluster cluster;
    private final KubernetesClient client;
    private final String namespace;

    WebsiteControllerTest(
            JarnetesCluster cluster, KubernetesClient client, @TestNamespace String namespace) {
        this.cluster = cluster;
        this.client = client;
        this.namespace = namespace;
    }

    private Website website(String image, int replicas) {
        return Websites.of(namespace, "shop", image, replicas);
    }

    private void awaitReplicas(Website website, int number) {
        client.resource(website)
                .waitUntilCondition(
                        now ->
                                now != null
                                        && now.getStatus() != null
                                        && now.getStatus().getReadyReplicas() == number,
                        60,
                        TimeUnit.SECONDS);
    }

    @Test
    void aWebsiteIsDeployedAndDeleted() {
        try (WebsiteController controller = new WebsiteController(client)) {
            Website shop = client.resource(website("nginx:1", 2)).create();
            awaitReplicas(shop, 2);
            assertThat(client.services().inNamespace(namespace).withName("shop").get()).isNotNull();

            client.resource(shop)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": 3}}");
            awaitReplicas(shop, 3);

            Deployment deployment =
                    client.apps().deployments().inNamespace(namespace).withName("shop").get();
            client.resource(shop).delete();
            // This is the garbage collector's work, which a mocked API wouldn't do.
            cluster.awaitDeleted(deployment);
        }
    }

    @Test
    void aWebsiteNeedsAnImage() {
        assertThatThrownBy(() -> client.resource(website("", 1)).create())
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("spec.image");
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Version;
import io.jarnetes.testing.JarnetesCluster;
import io.jarnetes.testing.JarnetesTest;
import io.jarnetes.testing.TestNamespace;
import org.junit.jupiter.api.Test;

@JarnetesTest
class OwnLibrariesTest {

    @Test
    void theProjectKeepsItsFabric8() {
        assertEquals("7.9.0", Version.clientVersion());
    }

    @Test
    void deploymentBecomesReady(
            JarnetesCluster cluster, KubernetesClient client, @TestNamespace String namespace) {
        HasMetadata web =
                client.resource(
                                """
                                apiVersion: apps/v1
                                kind: Deployment
                                metadata: {name: web}
                                spec:
                                  replicas: 2
                                  selector: {matchLabels: {app: web}}
                                  template:
                                    metadata: {labels: {app: web}}
                                    spec: {containers: [{name: nginx, image: nginx}]}
                                """)
                        .inNamespace(namespace)
                        .create();
        cluster.awaitReady(web);
        assertEquals(2, client.pods().inNamespace(namespace).list().getItems().size());
    }
}

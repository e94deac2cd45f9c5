package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;

/** Closes the client of a cluster with one user. {@link ParametersCase} has a shared cluster. */
@Tag("packages")
@JarnetesTest(exclusive = true)
class ClosingTest {

    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: web}
            spec: {containers: [{name: web, image: nginx}]}
            """;

    /** The second run needs a client and a namespace after the first has closed its client. */
    @RepeatedTest(2)
    void theClientClosesAndTheLibraryGoesOn(
            JarnetesCluster cluster, KubernetesClient client, @TestNamespace String namespace) {
        HasMetadata pod = client.resource(POD).inNamespace(namespace).create();
        SharedIndexInformer<Node> nodes = client.nodes().inform();
        assertThat(cluster.client()).isSameAs(client);

        client.close();

        assertThat(client.getHttpClient().isClosed()).isTrue();
        assertThat(nodes.isRunning()).isFalse();
        cluster.awaitReady(pod);
    }
}

package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for parameters. {@link OtherExtensionsTest} runs this on one of its clusters. */
@JarnetesTest(nodes = 1)
class ParametersCase {

    @RepeatedTest(2)
    void closingHarmsNobody(
            KubernetesClient client, JarnetesCluster cluster, @TestNamespace String namespace) {
        try (SharedIndexInformer<Namespace> earlier = client.namespaces().inform()) {
            client.close();
            cluster.client().close();
            client.apps().close();
            ((NamespacedKubernetesClient) client).inNamespace(namespace).close();
            client.adapt(NamespacedKubernetesClient.class).inAnyNamespace().close();
            client.newClient(new RequestConfigBuilder().build()).close();
            client.getHttpClient().newBuilder().authenticatorNone().build().close();
            // OpenShift's adapter is such a copy.
            new KubernetesClientImpl((KubernetesClientImpl) client) {}.close();
            cluster.close();
            assertThat(earlier.isRunning()).isTrue();
        }
        try (SharedIndexInformer<Namespace> later = client.namespaces().inform()) {
            assertThat(later.getStore().listKeys()).contains(namespace);
        }
    }

    @ParameterizedTest
    @CsvSource("one, two")
    void argumentsComeFirst(Path one, Path two, Path kubeconfig) {
        assertThat(List.of(one, two)).containsExactly(Path.of("one"), Path.of("two"));
        assertThat(kubeconfig).isNotEmptyFile();
    }

    @ParameterizedTest
    @CsvSource(",,")
    void argumentsMayHaveAnyOfOurTypes(
            KubernetesClient client,
            JarnetesCluster cluster,
            EtcdAccess etcd,
            KubernetesClient ours) {
        assertThat(new Object[] {client, cluster, etcd}).containsOnlyNulls();
        assertThat(ours).isNotNull();
    }

    static class Workspace extends TypeBasedParameterResolver<Path> {
        @Override
        public Path resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return Path.of("workspace");
        }
    }

    @Test
    @ExtendWith(Workspace.class)
    void anotherExtensionKeepsItsParameter(Path folder) {
        assertThat(folder).hasToString("workspace");
    }

    @Test
    void aTestHasOneNamespaceWhichAResetRemoves(
            JarnetesCluster cluster, @TestNamespace String one, @TestNamespace String other) {
        assertThat(one).isEqualTo(other);
        cluster.save("mine");
        cluster.reset();
        assertThat(cluster.client().namespaces().withName(one).get()).isNull();
        cluster.reset("mine");
        assertThat(cluster.client().namespaces().withName(one).get()).isNotNull();
    }
}

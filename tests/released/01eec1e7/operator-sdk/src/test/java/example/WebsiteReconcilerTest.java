package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jarnetes.testing.JarnetesCluster;
import io.jarnetes.testing.JarnetesTest;
import io.javaoperatorsdk.operator.junit.LocallyRunOperatorExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Only the reconciler, which the SDK's own extension runs as administrator. */
@JarnetesTest
class WebsiteReconcilerTest {

    @RegisterExtension
    static LocallyRunOperatorExtension operator =
            LocallyRunOperatorExtension.builder()
                    .withReconciler(new WebsiteReconciler())
                    .withAdditionalCRD("deploy/1-crd.yaml")
                    .oneNamespacePerClass(true)
                    .waitForNamespaceDeletion(false)
                    .build();

    @Test
    void usesTheWebsitesImage(JarnetesCluster cluster) {
        Website shop = Website.named(operator.getNamespace(), "shop").running("httpd:2", 1);
        cluster.awaitReady(operator.create(shop));

        var pod = operator.get(Deployment.class, "shop").getSpec().getTemplate().getSpec();
        assertThat(pod.getContainers().get(0).getImage()).isEqualTo("httpd:2");
    }
}

package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.jarnetes.testing.JarnetesCluster;
import io.jarnetes.testing.JarnetesTest;
import io.jarnetes.testing.TestNamespace;
import io.jarnetes.testing.WebhookRedirect;
import io.javaoperatorsdk.operator.Operator;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The whole operator, with the manifests and the permissions that it has in production. */
@JarnetesTest(load = {"webhook-tls.yaml", "deploy"})
class WebsiteOperatorTest {

    static Operator operator;
    static WebsiteWebhook webhook;
    static WebhookRedirect redirect;

    @BeforeAll
    static void start(JarnetesCluster cluster) throws IOException {
        webhook = new WebsiteWebhook(new InetSocketAddress("127.0.0.1", 0));
        redirect = cluster.redirectWebhooks("websites", "webhook", webhook.port());
        webhook.start(redirect.sslContext());
        operator = WebsiteOperator.start(cluster.clientFor("websites", "operator"));
    }

    @AfterAll
    static void stop() {
        // JUnit also calls this after a start that has failed halfway.
        if (operator != null) {
            operator.stop();
        }
        if (redirect != null) {
            redirect.close();
        }
        if (webhook != null) {
            webhook.close();
        }
    }

    @Test
    void deploysAWebsite(JarnetesCluster cluster, @TestNamespace String namespace) {
        KubernetesClient client = cluster.client();
        Website shop = Website.named(namespace, "shop").running("nginx:1", 2);
        client.resource(shop).create();
        assertThat(cluster.awaitReady(shop).getStatus().readyReplicas()).isEqualTo(2);

        Deployment owned =
                client.apps().deployments().inNamespace(namespace).withName("shop").get();
        client.resource(shop).delete();
        cluster.awaitDeleted(owned);
    }

    @Test
    void refusesAReservedName(KubernetesClient client, @TestNamespace String namespace) {
        Website admin = Website.named(namespace, "admin").running("nginx:1", 1);
        assertThatThrownBy(() -> client.resource(admin).create())
                .hasMessageContaining("admin is reserved");
    }

    @Test
    void survivesARestart(JarnetesCluster cluster, @TestNamespace String namespace) {
        Website blog = Website.named(namespace, "blog").running("nginx:1", 1);
        cluster.awaitReady(cluster.client().resource(blog).serverSideApply());

        cluster.restartApiServer();
        cluster.client().resource(blog.running("nginx:1", 3)).serverSideApply();
        assertThat(cluster.awaitReady(blog).getStatus().readyReplicas()).isEqualTo(3);
    }
}

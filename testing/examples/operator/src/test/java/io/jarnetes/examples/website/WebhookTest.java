package io.jarnetes.examples.website;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionRequest;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionReview;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jarnetes.testing.JarnetesTest;
import io.jarnetes.testing.TestNamespace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An admission webhook that runs in the test's JVM, and that the API server calls by its URL. */
@Tag("e2e")
@Timeout(300)
@JarnetesTest(load = "websites.yaml")
class WebhookTest {

    private static final String PASSWORD = "only-for-this-test";
    private static final String REFUSAL = "the name admin is reserved";

    /** The selector keeps the webhook away from other tests that share the cluster. */
    private static final String CONFIGURATION =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: %1$s}
            webhooks:
            - name: names.websites.example.com
              admissionReviewVersions: [v1]
              sideEffects: None
              timeoutSeconds: 30
              namespaceSelector:
                matchLabels: {kubernetes.io/metadata.name: %1$s}
              rules:
              - {operations: [CREATE], apiGroups: ["*"], apiVersions: ["*"], resources: [websites]}
              clientConfig:
                url: https://127.0.0.1:%2$d/validate
                caBundle: %3$s
            """;

    private final KubernetesSerialization json = new KubernetesSerialization();

    @TempDir Path dir;

    @Test
    void theWebhookRefusesAReservedName(KubernetesClient client, @TestNamespace String namespace)
            throws Exception {
        keytool("-genkeypair", "-keyalg", "EC", "-dname", "CN=webhook", "-ext", "san=ip:127.0.0.1");
        keytool("-exportcert", "-rfc", "-file", "webhook.crt");
        String caBundle =
                Base64.getEncoder().encodeToString(Files.readAllBytes(dir.resolve("webhook.crt")));
        HttpsServer server = serve();
        try {
            int port = server.getAddress().getPort();
            HasMetadata configuration =
                    client.resource(CONFIGURATION.formatted(namespace, port, caBundle)).create();
            awaitRefusal(client, website(namespace, "admin"));

            assertThatThrownBy(() -> client.resource(website(namespace, "admin")).create())
                    .hasMessageContaining(REFUSAL);
            assertThat(client.resource(website(namespace, "shop")).create().getMetadata().getUid())
                    .isNotEmpty();
            client.resource(configuration).delete();
        } finally {
            server.stop(0);
        }
    }

    /** As in any cluster, a new configuration takes effect a moment after it was created. */
    private static void awaitRefusal(KubernetesClient client, Website website) {
        try {
            while (true) {
                client.resource(website).dryRun().create();
            }
        } catch (KubernetesClientException refused) {
            assertThat(refused).hasMessageContaining(REFUSAL);
        }
    }

    private static Website website(String namespace, String name) {
        return Websites.of(namespace, name, "nginx:1", 1);
    }

    private void review(HttpExchange exchange) throws IOException {
        AdmissionRequest request =
                json.unmarshal(exchange.getRequestBody(), AdmissionReview.class).getRequest();
        AdmissionReview answer =
                new AdmissionReviewBuilder()
                        .withNewResponse()
                        .withUid(request.getUid())
                        .withAllowed(!request.getName().equals("admin"))
                        .withStatus(new StatusBuilder().withMessage(REFUSAL).build())
                        .endResponse()
                        .build();
        byte[] body = json.asJson(answer).getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private HttpsServer serve() throws Exception {
        char[] password = PASSWORD.toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(dir.resolve("webhook.p12").toFile(), password), password);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/validate", this::review);
        server.start();
        return server;
    }

    private void keytool(String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("-keystore", "webhook.p12", "-storepass", PASSWORD));
        Process keytool =
                new ProcessBuilder(command)
                        .directory(dir.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(keytool.getInputStream().readAllBytes(), UTF_8);
        assertThat(keytool.waitFor()).as(output).isZero();
    }
}

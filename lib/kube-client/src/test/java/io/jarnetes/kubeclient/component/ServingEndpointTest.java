package io.jarnetes.kubeclient.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.TestCertificate;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

/** An endpoint with a self-signed certificate, requested by our own client. */
class ServingEndpointTest {

    @Test
    void servesHealthOverTls() throws Exception {
        AtomicBoolean healthy = new AtomicBoolean(true);
        ApiClient nobody =
                ApiClient.connect(
                        new KubeConfig("https://127.0.0.1:1", null, null, null, null, true),
                        "test");
        try (nobody;
                ServingEndpoint endpoint =
                        ServingEndpoint.start(
                                new ServingConfig(
                                        "127.0.0.1",
                                        0,
                                        null,
                                        null,
                                        Tls.Protocol.DEFAULT,
                                        Delegation.DEFAULT),
                                TestCertificate::entry,
                                nobody,
                                healthy::get,
                                new Metrics(),
                                Log.none());
                ApiClient client =
                        ApiClient.connect(
                                new KubeConfig(
                                        "https://127.0.0.1:" + endpoint.port(),
                                        null,
                                        null,
                                        null,
                                        null,
                                        true),
                                "test")) {
            assertThat(client.text("/healthz")).isEqualTo("ok");
            healthy.set(false);
            assertThatCode(client, "/healthz", 500);
            // The apiserver is unreachable, so nobody can tell who may read metrics.
            assertThatCode(client, "/metrics", 500);
        }
    }

    @Test
    void respectsTheTlsFlags() throws Exception {
        Tls.Protocol newest = new Tls.Protocol(List.of("TLSv1.3"), List.of());
        ApiClient nobody =
                ApiClient.connect(
                        new KubeConfig("https://127.0.0.1:1", null, null, null, null, true),
                        "test");
        try (nobody;
                ServingEndpoint endpoint =
                        ServingEndpoint.start(
                                new ServingConfig(
                                        "127.0.0.1", 0, null, null, newest, Delegation.DEFAULT),
                                TestCertificate::entry,
                                nobody,
                                () -> true,
                                new Metrics(),
                                Log.none())) {
            assertThat(spoken(endpoint.port(), "TLSv1.3", "TLSv1.2")).isEqualTo("TLSv1.3");
            assertThatThrownBy(() -> spoken(endpoint.port(), "TLSv1.2"))
                    .isInstanceOf(SSLException.class);
        }
    }

    private static String spoken(int port, String... versions) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setEnabledProtocols(versions);
            socket.startHandshake();
            return socket.getSession().getProtocol();
        }
    }

    private static void assertThatCode(ApiClient client, String path, int code) {
        try {
            assertThat(client.text(path)).isNull();
        } catch (ApiException e) {
            assertThat(e.code()).isEqualTo(code);
        }
    }
}

package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.vertx5.TlsWarmup;
import io.fabric8.kubernetes.client.vertx5.Vertx5HttpClient;
import io.fabric8.kubernetes.client.vertx5.Vertx5HttpClientFactory;
import io.vertx.core.Future;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Makes Fabric8's client while the control plane starts in its own process. In a new JVM, the
 * client and its first request load thousands of classes, which needn't wait for the server.
 */
final class Clients {

    private static final int CLOSE_SECONDS = 5;

    private Clients() {}

    /**
     * Makes a client that nobody uses, in the background. This loads the classes for the real one,
     * which can't be made before the control plane has chosen its port and token.
     */
    static void loadClasses() {
        // Netty's events would start Java's flight recorder, even if nobody records.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        CompletableFuture.runAsync(() -> {
            try (KubernetesClient unused = closable(AdminConfig.unencrypted().build())) {
                KubernetesSerialization json = unused.getKubernetesSerialization();
                json.unmarshal(json.asJson(new Namespace()), Namespace.class);
            }
        });
    }

    /** Returns the client, which may be before the server listens. */
    static KubernetesClient connect(Config config) {
        KubernetesClient client = build(config);
        // The client repeats this request until the server listens; its answer doesn't matter.
        CompletableFuture.runAsync(() -> client.namespaces().withName("default").get());
        return client;
    }

    /**
     * Closes the client's connections, and then the client. Fabric8 would stop its threads without
     * waiting for the connections, and Netty would then log a stack trace.
     */
    static void close(KubernetesClient shared) {
        KubernetesClient client = ((SharedClient) shared).owner();
        try {
            if (client.getHttpClient() instanceof Vertx5HttpClient<?> vertx) {
                Future.join(vertx.getHttpClient().close(), vertx.getWebSocketClient().close())
                        .toCompletionStage()
                        .toCompletableFuture()
                        .get(CLOSE_SECONDS, TimeUnit.SECONDS);
            }
        } catch (LinkageError | ExecutionException | TimeoutException e) {
            // The client's own close is enough, only less quiet.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        client.close();
    }

    /** Returns a client that only {@link #close} can close. */
    static KubernetesClient build(Config config) {
        return new SharedClient((KubernetesClientImpl) closable(config));
    }

    private static KubernetesClient closable(Config config) {
        HttpClient.Factory http = HttpClientUtils.getHttpClientFactory();
        try {
            if (http instanceof Vertx5HttpClientFactory vertx) {
                vertx.setTlsWarmup(TlsWarmup.OFF);
            }
        } catch (LinkageError e) {
            // The tests use another HTTP client or version, which has no such setting.
        }
        return new KubernetesClientBuilder().withHttpClientFactory(http).withConfig(config).build();
    }
}

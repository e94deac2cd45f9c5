package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Makes Fabric8's client while the control plane starts in its own process. In a new JVM, the
 * client and its first request load thousands of classes, which needn't wait for the server.
 */
final class Clients {

    private static final AtomicBoolean LOADED = new AtomicBoolean();

    /** Fabric8 prints a long warning each time that it chooses among several HTTP clients. */
    private static HttpClient.@Nullable Factory chosen;

    private Clients() {}

    /**
     * Loads the classes for the real client, which can't be made before the control plane has
     * chosen its port and token. On two processors, more threads gain nothing.
     */
    static void loadClasses() {
        if (LOADED.getAndSet(true)) {
            return;
        }
        // Netty's events would start Java's flight recorder, even if nobody records.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        inBackground(() -> {
            KubernetesSerialization json = new KubernetesSerialization();
            json.unmarshal(json.asJson(new Namespace()), Namespace.class);
            http().newBuilder().build().close();
        });
    }

    /** Returns the client, which may be before the server listens. */
    static KubernetesClientImpl connect(Config config) {
        KubernetesClientImpl client = build(config);
        // The client repeats this request until the server listens; its answer doesn't matter.
        inBackground(() -> client.namespaces().withName("default").get());
        return client;
    }

    /** With two processors, the common pool has only one thread. Real use reports any failure. */
    private static void inBackground(Runnable work) {
        CompletableFuture.runAsync(
                work,
                task -> {
                    Thread thread = new Thread(task, "jarnetes-client");
                    thread.setDaemon(true);
                    thread.start();
                });
    }

    static KubernetesClientImpl build(Config config) {
        return build(config, new KubernetesSerialization());
    }

    /**
     * Returns a client with its own connections, so that it can be closed alone. It shares the
     * serialization, which is slow to warm up, and knows the kinds that a test has registered.
     */
    static KubernetesClientImpl another(KubernetesClientImpl client) {
        return build(client.getConfiguration(), client.getKubernetesSerialization());
    }

    private static KubernetesClientImpl build(Config config, KubernetesSerialization json) {
        return new KubernetesClientImpl(http().newBuilder(config).build(), config, null, json);
    }

    private static synchronized HttpClient.Factory http() {
        if (chosen == null) {
            chosen = HttpClientUtils.getHttpClientFactory();
        }
        return chosen;
    }
}

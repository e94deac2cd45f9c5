package io.jarnetes.tests.platforms;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.jarnetes.testing.JarnetesCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Uses the library for Java tests, in a JVM of its own. */
final class LibraryUser {

    /** Shorter than the test's own limit, which can't say where the time went. */
    private static final int LIMIT_MINUTES = 8;

    private LibraryUser() {}

    static void main() {
        Thread main = Thread.currentThread();
        CompletableFuture.delayedExecutor(LIMIT_MINUTES, TimeUnit.MINUTES)
                .execute(() -> {
                    System.out.println("stuck in " + callers(main));
                    main.interrupt();
                });
        try (JarnetesCluster cluster = JarnetesCluster.start()) {
            Pod pod =
                    new PodBuilder()
                            .withNewMetadata()
                            .withName("web")
                            .withNamespace("default")
                            .endMetadata()
                            .withNewSpec()
                            .addNewContainer()
                            .withName("web")
                            .withImage("nginx")
                            .endContainer()
                            .endSpec()
                            .build();
            // The default limits are too short for Wine on a slow and busy machine.
            KubernetesClient client = patient(cluster.client());
            pod = client.resource(pod).create();
            pod = cluster.awaitReady(pod, Duration.ofMinutes(LIMIT_MINUTES));
            cluster.reset();
            int left = client.pods().inAnyNamespace().list().getItems().size();
            System.out.println(pod.getStatus().getPhase() + ", then " + left + " Pods");
        }
    }

    private static KubernetesClient patient(KubernetesClient client) {
        return client.newClient(
                        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
                                .withRequestTimeout(LIMIT_MINUTES * 60_000)
                                .build())
                .adapt(KubernetesClient.class);
    }

    /** On one line, because a run's summary leaves out stack traces. */
    private static List<String> callers(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .filter(frame -> frame.getModuleName() == null)
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .toList();
    }
}

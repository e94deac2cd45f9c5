package io.jarnetes.tests.platforms;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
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
            pod = cluster.client().resource(pod).create();
            // The default limit is too short for Wine on a slow and busy machine.
            pod = cluster.awaitReady(pod, Duration.ofMinutes(LIMIT_MINUTES));
            cluster.reset();
            int left = cluster.client().pods().inAnyNamespace().list().getItems().size();
            System.out.println(pod.getStatus().getPhase() + ", then " + left + " Pods");
        }
    }

    /** On one line, because a run's summary leaves out stack traces. */
    private static List<String> callers(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .filter(frame -> frame.getModuleName() == null)
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .toList();
    }
}

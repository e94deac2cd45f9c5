package io.jarnetes.tests.platforms;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.jarnetes.testing.JarnetesCluster;

/** Uses the library for Java tests, in a JVM of its own. */
final class LibraryUser {

    private LibraryUser() {}

    static void main() {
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
            pod = cluster.awaitReady(cluster.client().resource(pod).create());
            cluster.reset();
            int left = cluster.client().pods().inAnyNamespace().list().getItems().size();
            System.out.println(pod.getStatus().getPhase() + ", then " + left + " Pods");
        }
    }
}

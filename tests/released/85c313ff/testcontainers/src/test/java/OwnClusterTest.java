import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.jarnetes.testing.JarnetesCluster;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class OwnClusterTest {

    @Test
    void closingTheClientEndsItsWatches() throws InterruptedException {
        try (JarnetesCluster cluster = JarnetesCluster.builder().apiOnly().start();
                KubernetesClient other =
                        new KubernetesClientBuilder()
                                .withConfig(cluster.client().getConfiguration())
                                .build()) {
            Semaphore closed = watch(cluster.client());
            Semaphore open = watch(other);
            cluster.client().close();

            // Closing is asynchronous, so the first events may still arrive.
            int missed = 0;
            for (int i = 0; i < 500 && missed < 50; i++) {
                other.resource(
                                "apiVersion: v1\nkind: Namespace\nmetadata: {generateName: late-, labels: {late: x}}")
                        .create();
                assertTrue(open.tryAcquire(1, MINUTES));
                missed = closed.drainPermits() == 0 ? missed + 1 : 0;
            }
            assertTrue(missed == 50, "the closed client's watch still gets events");
        }
    }

    /** The result gets a permit for each event. */
    static Semaphore watch(KubernetesClient client) {
        Semaphore events = new Semaphore(0);
        client.namespaces()
                .withLabel("late")
                .watch(
                        new Watcher<>() {
                            @Override
                            public void eventReceived(Action action, Namespace item) {
                                events.release();
                            }

                            @Override
                            public void onClose(WatcherException cause) {}
                        });
        return events;
    }
}

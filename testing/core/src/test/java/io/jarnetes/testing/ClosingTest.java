package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Closes the clients of a cluster with one user. {@link ParametersCase} has a shared cluster. */
@Tag("e2e")
@JarnetesTest(exclusive = true)
class ClosingTest {

    private static final Duration LIMIT = JarnetesCluster.PATIENCE;

    private static final class Events implements Watcher<Pod> {
        final CompletableFuture<Pod> first = new CompletableFuture<>();
        final CompletableFuture<Boolean> closed = new CompletableFuture<>();

        @Override
        public void eventReceived(Action action, Pod pod) {
            first.complete(pod);
        }

        @Override
        public void onClose() {
            closed.complete(true);
        }

        @Override
        public void onClose(WatcherException cause) {
            closed.completeExceptionally(cause);
        }
    }

    @BeforeAll
    static void startPod(JarnetesCluster cluster) {
        String objects =
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: web}
                spec: {containers: [{name: web, image: nginx}]}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: all}
                roleRef: {kind: ClusterRole, name: cluster-admin}
                subjects: [{kind: ServiceAccount, name: default}]
                """;
        cluster.client().resourceList(objects).create().forEach(cluster::awaitReady);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void watchesEndAndTheClientStaysUsable(boolean withoutWebSockets, KubernetesClient client) {
        client.getConfiguration().setOnlyHttpWatches(withoutWebSockets);
        KubernetesClient derived =
                client.newClient(
                                new RequestConfigBuilder(
                                                client.getConfiguration().getRequestConfig())
                                        .build())
                        .adapt(KubernetesClient.class);
        assertEndedBy(client, client::close);
        assertEndedBy(derived, client::close);
        assertEndedBy(client, derived::close);
        assertEndedBy(client, client.apps()::close);
    }

    private static void assertEndedBy(KubernetesClient client, Runnable close) {
        Events events = new Events();
        client.pods().watch(events);
        assertThat(events.first).succeedsWithin(LIMIT);
        // Open streams are only weakly known.
        System.gc();
        close.run();
        assertThat(events.closed).succeedsWithin(LIMIT);
    }

    @Test
    void aFollowedLogEnds(KubernetesClient client) {
        LogWatch log = client.pods().withName("web").watchLog(OutputStream.nullOutputStream());
        InputStream text = client.pods().withName("web").watchLog().getOutput();
        System.gc();
        assertThat(log.onClose()).isNotDone();
        client.close();
        assertThat(log.onClose()).succeedsWithin(LIMIT);
        assertThatThrownBy(text::readAllBytes).isInstanceOf(IOException.class);
    }

    @Test
    void anAccountsClientWarnsIfItKeepsWatching(JarnetesCluster cluster) {
        KubernetesClient client = cluster.clientFor("default", "default");
        client.pods().watch(new Events()).close();
        assertThat(Stderr.of(client::close)).doesNotContain("close()");
        Watch watch = client.pods().watch(new Events());
        assertThat(Stderr.of(client::close)).contains("does nothing on a client from clientFor");
        watch.close();
    }
}

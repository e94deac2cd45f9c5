package io.jarnetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.FakeApiServer;
import io.jarnetes.kubeclient.FakeCluster;
import io.jarnetes.kubeclient.FakeStore;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class NodeStatusTest {
    @AutoClose private final FakeCluster cluster = new FakeCluster(1, List.of(Resource.NODES));
    private final FakeStore store = cluster.store();
    private final FakeApiServer server = cluster.server();

    @AutoClose private final ApiClient client = server.client();

    @Test
    void aNodeThatWasDeclaredDeadIsReadyAgainAfterItsFirstHeartbeat() {
        store.put(
                Resource.NODES,
                KubeObject.of(
                        TestObjects.yaml(
                                "{metadata: {name: a}, status: {conditions: [{type: Ready, status: Unknown}]}}")));
        NodeStatus status =
                new NodeStatus(
                        client,
                        "a",
                        "192.0.2.1",
                        new InetSocketAddress("127.0.0.1", 1),
                        "v1",
                        cluster.time(),
                        Tasks.of("node a", cluster.supervisor()),
                        Log.none());
        FutureTask<Void> keeping =
                new FutureTask<>(() -> {
                    status.keep();
                    return null;
                });
        Thread.startVirtualThread(keeping);
        cluster.shiftWallClock(Duration.ofMinutes(2));
        status.heard();
        cluster.until("Ready", () -> store.get(Resource.NODES, "", "a").conditionTrue("Ready"));
        assertThat(server.writes()).hasSize(1);
        keeping.cancel(true);
    }
}

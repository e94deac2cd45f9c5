package io.jarnetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.FakeApiServer;
import io.jarnetes.kubeclient.FakeStore;
import io.jarnetes.kubeclient.ManualClock;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.tests.support.Eventually;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class NodeStatusTest {
    private final ManualClock wall = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final FakeStore store = new FakeStore(wall, 1);

    @AutoClose
    private final FakeApiServer server = new FakeApiServer(store, List.of(Resource.NODES));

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
                        new ServerTime(wall),
                        Log.none());
        FutureTask<Void> keeping =
                new FutureTask<>(() -> {
                    status.keep();
                    return null;
                });
        Thread.startVirtualThread(keeping);
        wall.advance(Duration.ofMinutes(2));
        status.heard();
        Eventually.until("Ready", () -> store.get(Resource.NODES, "", "a").conditionTrue("Ready"));
        assertThat(server.writes()).hasSize(1);
        keeping.cancel(true);
    }
}

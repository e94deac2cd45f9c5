package io.jarnetes.launcher;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.storage.etcd.EtcdClientKv;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdClientConfig;
import io.jarnetes.etcd.server.EtcdServer;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.tests.support.TestPorts;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API server's errors for values that our etcd refuses. kubectl shows these texts. */
final class LargeValuesTest {
    private static final int READY_MILLIS = 30_000;

    @TempDir Path dir;

    @Test
    void theErrorsAreUpstreams() throws Exception {
        List<Integer> ports = TestPorts.take(2);
        URI url = URI.create("http://127.0.0.1:" + ports.get(0));
        URI peer = URI.create("http://127.0.0.1:" + ports.get(1));
        try (EtcdRuntime runtime = EtcdRuntime.create(1);
                EtcdServer server =
                        EtcdServer.start(
                                TestConfigs.member("m", dir, url, peer), runtime, Log.none());
                EtcdClient client =
                        new EtcdClient(EtcdClientConfig.of(List.of(url), null), runtime.loops())) {
            server.awaitReady(READY_MILLIS);
            EtcdClientKv kv = new EtcdClientKv(client, "/registry/");
            assertThatThrownBy(() -> kv.put("a", new byte[2_500_000], 0))
                    .hasMessage(
                            "rpc error: code = ResourceExhausted desc = trying to send message larger than max (2500008 vs. 2097152)");
            assertThatThrownBy(() -> kv.put("a", new byte[1_800_000], 0))
                    .hasMessage("etcdserver: request is too large");
        }
    }
}

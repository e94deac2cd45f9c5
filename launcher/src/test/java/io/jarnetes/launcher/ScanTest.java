package io.jarnetes.launcher;

import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.etcd.EtcdClientKv;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdClientConfig;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.server.EtcdServer;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.tests.support.TestPorts;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The API server reads long ranges as a stream if etcd supports that. */
final class ScanTest {
    private static final int KEYS = 40;
    private static final int READY_MILLIS = 30_000;

    @TempDir Path dir;

    @ParameterizedTest
    @EnumSource(names = {"V3_6", "V3_7"})
    void everythingIsReadAtOneRevision(Compatibility version) throws Exception {
        List<Integer> ports = TestPorts.take(2);
        URI url = URI.create("http://127.0.0.1:" + ports.get(0));
        URI peer = URI.create("http://127.0.0.1:" + ports.get(1));
        EtcdConfig config = TestConfigs.member("m", dir, url, peer).withCompatibility(version);
        try (EtcdRuntime runtime = EtcdRuntime.create(1);
                EtcdServer server = EtcdServer.start(config, runtime, Log.none());
                EtcdClient client =
                        new EtcdClient(EtcdClientConfig.of(List.of(url), null), runtime.loops())) {
            server.awaitReady(READY_MILLIS);
            long last = 0;
            for (int i = 0; i < KEYS; i++) {
                byte[] key = Keys.utf8("/a/%02d".formatted(i));
                last = await(client.kv().put(key, key)).header().revision();
            }
            await(client.kv().put(Keys.utf8("/b"), new byte[0]));
            EtcdClientKv kv = new EtcdClientKv(client, "/registry/");
            List<EtcdKv.Kv> seen = new ArrayList<>();
            assertThat(kv.scan("/a/", "/a0", 0, seen::add)).isEqualTo(last + 1);
            assertThat(seen).hasSize(KEYS);
            seen.clear();
            assertThat(kv.scan("/a/", "/a0", last - 1, seen::add)).isEqualTo(last - 1);
            assertThat(seen).hasSize(KEYS - 1);
            assertThat(seen.getLast().key()).isEqualTo("/a/38");

            // With 3.6, the stream is tried once and then never again.
            String calls =
                    "grpc_server_started_total{grpc_method=\"RangeStream\","
                            + "grpc_service=\"etcdserverpb.KV\",grpc_type=\"server_stream\"} ";
            assertThat(server.member().metrics().text())
                    .contains(calls + (version == Compatibility.V3_7 ? 2 : 1));
        }
    }
}

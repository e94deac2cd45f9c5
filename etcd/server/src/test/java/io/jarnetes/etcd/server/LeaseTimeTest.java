package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.client.AdminCalls.admin;
import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdClientConfig;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.http.V2Routes;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leases expire by the clock that the program is given; nothing else uses it. */
class LeaseTimeTest {
    private static final long TTL_SECONDS = 3600;

    @TempDir private Path dir;

    @Test
    void aLeaseExpiresWhenTimeIsAdvanced() throws Exception {
        List<Integer> ports = TestPorts.take(2);
        URI url = TestCluster.url("http", ports.get(0));
        EtcdConfig config =
                TestConfigs.member(
                        "m", dir.resolve("m"), url, TestCluster.url("http", ports.get(1)));
        ServerTime time = new ServerTime();
        try (EtcdRuntime runtime = EtcdRuntime.create(1);
                EtcdServer server =
                        EtcdServer.start(config, runtime, time, V2Routes.Factory.NONE, Log.none());
                EtcdClient client =
                        new EtcdClient(EtcdClientConfig.of(List.of(url), null), runtime.loops())) {
            server.awaitReady(TestCluster.READY_MILLIS);
            long id = await(client.lease().grant(TTL_SECONDS, 0)).id();
            long term = await(admin(client).status()).getHeader().getRaftTerm();

            time.advance(Duration.ofSeconds(TTL_SECONDS / 2));
            assertThat(await(admin(client).timeToLive(id, false)).getTTL())
                    .isBetween(1L, TTL_SECONDS / 2);
            time.advance(Duration.ofSeconds(TTL_SECONDS / 2 + 1));
            Eventually.until(
                    "the end of the lease",
                    () -> await(admin(client).timeToLive(id, false)).getTTL() == -1);
            assertThat(await(admin(client).status()).getHeader().getRaftTerm()).isEqualTo(term);
        }
    }

    /** The others may have a new leader, at which the lease has been renewed. */
    @Test
    @Tag("slow")
    void aLeaderWithoutAQuorumProposesNoRevocation() throws Exception {
        try (TestCluster cluster = TestCluster.steady(dir, 2).startAll()) {
            await(cluster.client().lease().grant(TTL_SECONDS, 7));
            int leader = cluster.leader();
            EtcdMember member = cluster.server(leader).member();
            Eventually.until(
                    "the last entry of the start",
                    () -> "3.6.0".equals(member.stores().cluster().version()));
            cluster.stop(1 - leader);
            long last = member.raft().lastIndex();
            cluster.time().advance(Duration.ofSeconds(2 * TTL_SECONDS));
            Eventually.until("the leader to step down", () -> !member.isLeader());
            assertThat(member.raft().lastIndex()).isEqualTo(last);
        }
    }
}

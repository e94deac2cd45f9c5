package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.etcd.server.tasks.RenewalBatches;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a leader needs to know before it renews a lease for a follower. */
class ForwardedRenewalTest {
    private static final long LEASE = 7;

    @Test
    void onlyAVoterOfTheSameTermStandsInForTheQuorumCheck(@TempDir Path dir) throws Exception {
        try (TestCluster cluster = TestCluster.steady(dir, 2).startAll()) {
            await(cluster.client().lease().grant(3600, LEASE));
            int leader = cluster.leader();
            EtcdMember member = cluster.server(leader).member();
            long follower = cluster.server(1 - leader).member().memberId();
            long term = member.raft().term();
            // From now on no heartbeat is answered.
            cluster.stop(1 - leader);

            var stale = renew(cluster, leader, follower, term - 1);
            var stranger = renew(cluster, leader, follower + 1, term);
            assertThat(RenewalBatches.decode(renew(cluster, leader, follower, term).get().body()))
                    .as("an unknown lease and a known one")
                    .containsExactly(0, 3600);
            assertThat(stale).isNotDone();
            assertThat(stranger).isNotDone();

            cluster.start(1 - leader);
            assertThat(stale.get().status()).isEqualTo(200);
            assertThat(stranger.get().status()).isEqualTo(200);
        }
    }

    private static CompletableFuture<PeerHttpClient.Response> renew(
            TestCluster cluster, int leader, long from, long term) {
        URI url =
                cluster.config(leader).urls().listenPeer().getFirst().resolve(RenewalBatches.PATH);
        return new PeerHttpClient(cluster.runtime().peerLoops(), () -> null)
                .postRepeatable(
                        url,
                        Map.of(
                                "X-Server-From",
                                Ids.hex(from),
                                "X-Jarnetes-Term",
                                Long.toHexString(term)),
                        RenewalBatches.encode(new long[] {LEASE + 1, LEASE}),
                        120_000);
    }
}

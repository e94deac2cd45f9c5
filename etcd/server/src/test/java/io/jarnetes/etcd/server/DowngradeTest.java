package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.client.AdminCalls.admin;
import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.proto.etcdserverpb.DowngradeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.tests.support.Eventually;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The methods MoveLeader and Downgrade of the service Maintenance, on running clusters. */
class DowngradeTest {
    private static final byte[] A = Keys.utf8("a");

    @TempDir Path dir;

    @Test
    void leadershipMovesToTheRequestedMember() throws Exception {
        try (TestCluster cluster = TestCluster.steady(dir, 3).startAll()) {
            int leader = cluster.leader();
            int next = (leader + 1) % 3;
            long target = cluster.server(next).member().memberId();
            assertThatThrownBy(() -> await(admin(cluster.clientOf(next)).moveLeader(target)))
                    .hasMessage("etcdserver: not leader");
            assertThatThrownBy(() -> await(admin(cluster.clientOf(leader)).moveLeader(target + 1)))
                    .hasMessage("etcdserver: bad leader transferee");
            await(admin(cluster.clientOf(leader)).moveLeader(target));
            Eventually.until("the new leader", () -> cluster.server(next).member().isLeader());
            assertThat(cluster.log(leader))
                    .contains("\"msg\":\"leadership transfer starting\"")
                    .contains("\"msg\":\"leadership transfer finished\"");
            await(cluster.client().kv().put(A, A));
        }
    }

    @Test
    void aDowngradeLastsUntilTheLastMemberIsReplaced() throws Exception {
        try (TestCluster cluster = TestCluster.steady(dir, 3).startAll()) {
            awaitVersion(cluster, "3.6.0");
            URI endpoint = cluster.endpoints().getFirst();
            downgrade(endpoint, DowngradeAction.VALIDATE, "3.5.0-rc" + ".1".repeat(50_000));
            downgrade(endpoint, DowngradeAction.ENABLE, "3.5");
            // The second error comes from a cluster that has already lowered its version.
            assertThatThrownBy(() -> downgrade(endpoint, DowngradeAction.ENABLE, "3.5"))
                    .hasMessageMatching(
                            ".*etcdserver: (cluster has a downgrade job in progress|invalid downgrade target version)");
            awaitVersion(cluster, "3.5.0");
            assertThat(TestCluster.get(endpoint, "/version").body())
                    .contains("\"storage\":\"3.5.0\"");
            assertNobodyJoins(cluster);
            for (int i = 0; i < 3; i++) {
                assertThat(isDowngrading(cluster, i)).isTrue();
                cluster.stop(i);
                assertThat(cluster.log(i))
                        .containsSubsequence(
                                "forcing snapshot", "saved snapshot", "ready to downgrade");
                cluster.configure(i, c -> c.withCompatibility(Compatibility.V3_5));
                cluster.start(i);
                lead(cluster, i);
            }
            Eventually.until("the end of the downgrade", () -> !isDowngrading(cluster, 0));
            assertThat(cluster.log(0) + cluster.log(1) + cluster.log(2))
                    .contains("\"msg\":\"the cluster has been downgraded\"");
        }
    }

    private void assertNobodyJoins(TestCluster cluster) throws Exception {
        var place = Place.free(dir);
        int added =
                cluster.add(
                        TestConfigs.member("new", place.data(), place.client(), place.peer())
                                .withExistingCluster(
                                        Map.of(
                                                "new",
                                                List.of(place.peer().toString()),
                                                "m0",
                                                cluster.initial(0).get("m0")),
                                        "test"));
        assertThatThrownBy(() -> cluster.start(added))
                .hasMessageStartingWith("incompatible with current running cluster");
    }

    /** A new leader checks the members' versions at once. */
    private static void lead(TestCluster cluster, int i) {
        EtcdMember member = cluster.server(i).member();
        Eventually.until(
                "member " + i + " to lead",
                () -> {
                    member.moveLeader(member.memberId()).join();
                    return member.isLeader();
                });
        await(cluster.clientOf(i).kv().put(A, A));
    }

    private static boolean isDowngrading(TestCluster cluster, int i) {
        return cluster.server(i).member().stores().cluster().downgradeInfo().enabled();
    }

    /**
     * Waits until the cluster and all databases have this version. Databases of 3.5 have no field
     * for it.
     */
    private static void awaitVersion(TestCluster cluster, String version) {
        for (int i = 0; i < 3; i++) {
            EtcdMember member = cluster.server(i).member();
            EtcdClient client = cluster.clientOf(i);
            Eventually.until(
                    "version " + version + " of member " + i,
                    () ->
                            version.equals(member.stores().cluster().version())
                                    && await(admin(client).status())
                                            .getStorageVersion()
                                            .equals(version));
        }
    }

    private static String downgrade(URI endpoint, DowngradeAction action, String version)
            throws InterruptedException {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(endpoint.getHost(), endpoint.getPort())
                        .usePlaintext()
                        .build();
        try {
            return MaintenanceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(20, TimeUnit.SECONDS)
                    .downgrade(
                            DowngradeRequest.newBuilder()
                                    .setAction(action)
                                    .setVersion(version)
                                    .build())
                    .getVersion();
        } finally {
            channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        }
    }
}

package io.jarnetes.tests.etcd.mixed;

import static io.jarnetes.tests.etcd.mixed.cluster.Implementation.GO;
import static io.jarnetes.tests.etcd.mixed.cluster.Implementation.JAVA;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Endpoint;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Our followers renew leases in batches, which upstream's leader doesn't know. */
@Tag("etcd")
final class MixedLeasesPeersTest {
    private static final int IDS = 30;

    @Test
    void everyMemberRenewsUnderEveryLeader(@TempDir Path dir) throws Exception {
        try (Cluster cluster = Cluster.start(dir, Upstream.V3_6, Settings.PLAIN, JAVA, GO, JAVA)) {
            List<Long> expected = new ArrayList<>();
            for (long id = 1; id <= IDS; id++) {
                // Every third lease doesn't exist.
                long ttl = id % 3 == 0 ? 0 : 3600 + id;
                if (ttl > 0) {
                    cluster.endpoint(cluster.leader())
                            .lease()
                            .leaseGrant(
                                    LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build());
                }
                expected.add(ttl);
            }
            for (Node leader : cluster.nodes()) {
                cluster.moveLeader(leader);
                Agreement.await(cluster);
                for (Node node : cluster.nodes()) {
                    assertThat(renewAll(cluster.endpoint(node)).get())
                            .as("at %s, led by %s", node, leader)
                            .isEqualTo(expected);
                }
            }
        }
    }

    /** Sends all renewals on one stream, without waiting for answers. */
    private static CompletableFuture<List<Long>> renewAll(Endpoint endpoint) {
        CompletableFuture<List<Long>> all = new CompletableFuture<>();
        List<Long> ttls = new ArrayList<>();
        var stream =
                endpoint.leaseStream()
                        .leaseKeepAlive(
                                new StreamObserver<LeaseKeepAliveResponse>() {
                                    @Override
                                    public void onNext(LeaseKeepAliveResponse response) {
                                        ttls.add(response.getTTL());
                                    }

                                    @Override
                                    public void onError(Throwable failure) {
                                        all.completeExceptionally(failure);
                                    }

                                    @Override
                                    public void onCompleted() {
                                        all.complete(ttls);
                                    }
                                });
        for (long id = 1; id <= IDS; id++) {
            stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build());
        }
        stream.onCompleted();
        return all;
    }
}

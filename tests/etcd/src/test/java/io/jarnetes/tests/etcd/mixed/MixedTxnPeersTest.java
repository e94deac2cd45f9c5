package io.jarnetes.tests.etcd.mixed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmType;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Endpoint;
import io.jarnetes.tests.etcd.mixed.cluster.Etcdctl;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Transactions that upstream checks completely only on the member that the client called. */
@Tag("etcd")
final class MixedTxnPeersTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    @TempDir private Path dir;

    static Stream<Upstream> upstreams() {
        return Stream.of(Upstream.V3_5_30, Upstream.V3_6);
    }

    /** The other upstream members would apply a transaction that the called member refuses. */
    @ParameterizedTest
    @MethodSource("upstreams")
    void aTransactionWithAForbiddenReadWritesNothing(Upstream upstream) throws Exception {
        Settings settings = Settings.PLAIN.with("--bcrypt-cost=4");
        try (Cluster cluster =
                Cluster.start(
                        dir,
                        upstream,
                        settings,
                        Implementation.GO,
                        Implementation.JAVA,
                        Implementation.GO)) {
            Etcdctl ctl = cluster.ctl();
            ctl.run("user", "add", "root:secret");
            ctl.run("user", "grant-role", "root", "root");
            ctl.run("user", "add", "writer:secret");
            ctl.run("role", "add", "writes");
            ctl.run("role", "grant-permission", "writes", "write", "k");
            ctl.run("user", "grant-role", "writer", "writes");
            ctl.run("auth", "enable");
            Endpoint ours = cluster.endpoint(cluster.any(Implementation.JAVA));
            AuthTraffic.become(ours, "writer");
            ours.kv().put(put());
            assertThatThrownBy(() -> ours.kv().txn(putAndRead(0)))
                    .hasMessageContaining("permission denied");
            ours.as(null);
            ctl.run("--user=root:secret", "auth", "disable");
            Agreement.await(cluster);
        }
    }

    @ParameterizedTest
    @MethodSource("upstreams")
    void aTransactionWithAnInvalidRevisionWritesNothing(Upstream upstream) throws Exception {
        try (Cluster cluster =
                Cluster.start(
                        dir,
                        upstream,
                        Settings.PLAIN,
                        Implementation.GO,
                        Implementation.JAVA,
                        Implementation.GO)) {
            Endpoint ours = cluster.endpoint(cluster.any(Implementation.JAVA));
            long first = ours.kv().put(put()).getHeader().getRevision();
            long last = ours.kv().put(put()).getHeader().getRevision();
            assertThatThrownBy(() -> ours.kv().txn(putAndRead(last + 1)))
                    .hasMessageContaining("mvcc: required revision is a future revision");
            cluster.ctl().run("compact", Long.toString(last));
            assertThatThrownBy(() -> ours.kv().txn(putAndRead(first)))
                    .hasMessageContaining("mvcc: required revision has been compacted");
            assertThat(ours.kv().txn(putAndRead(last)).getHeader().getRevision())
                    .isEqualTo(last + 1);
            Agreement.await(cluster);
        }
    }

    /**
     * Whether these are refused when there is no space depends only on the other members' version.
     */
    @ParameterizedTest
    @MethodSource("allUpstreams")
    void nestedTransactionsWithoutSpaceGiveTheSameResultOnAllMembers(Upstream upstream)
            throws Exception {
        try (Cluster cluster =
                Cluster.start(
                        dir,
                        upstream,
                        Settings.PLAIN,
                        Implementation.GO,
                        Implementation.JAVA,
                        Implementation.GO)) {
            Endpoint theirs = cluster.endpoint(cluster.any(Implementation.GO));
            theirs.maintenance()
                    .alarm(
                            AlarmRequest.newBuilder()
                                    .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                                    .setAlarm(AlarmType.NOSPACE)
                                    .setMemberID(cluster.id(cluster.any(Implementation.GO)))
                                    .build());
            TxnRequest inner =
                    TxnRequest.newBuilder()
                            .addSuccess(RequestOp.newBuilder().setRequestPut(put()))
                            .build();
            TxnRequest outer =
                    TxnRequest.newBuilder()
                            .addSuccess(RequestOp.newBuilder().setRequestTxn(inner))
                            .build();
            if (upstream.equals(Upstream.V3_5_30)) {
                theirs.kv().txn(outer);
            } else {
                assertThatThrownBy(() -> theirs.kv().txn(outer))
                        .hasMessageContaining("database space exceeded");
            }
            Agreement.await(cluster);
        }
    }

    static Stream<Upstream> allUpstreams() {
        return Stream.of(
                Upstream.V3_5_30, Upstream.V3_6_AMONG_3_5, Upstream.V3_6, Upstream.V3_7_AMONG_3_6);
    }

    private static TxnRequest putAndRead(long revision) {
        return TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(put()))
                .addSuccess(
                        RequestOp.newBuilder()
                                .setRequestRange(
                                        RangeRequest.newBuilder()
                                                .setKey(KEY)
                                                .setRevision(revision)))
                .build();
    }

    private static PutRequest put() {
        return PutRequest.newBuilder().setKey(KEY).setValue(KEY).build();
    }
}

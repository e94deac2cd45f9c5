package io.jarnetes.etcd.extras.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Reads and writes through the grpc-proxy. */
class ProxyKeysTest extends ProxiedMember {
    @Test
    void serializableRangesComeFromTheCache() throws Exception {
        ManagedChannel behind = connect(proxy());
        ManagedChannel member = connect(cluster.endpoints().getFirst());
        KVGrpc.newBlockingStub(behind).put(put("a", "1"));
        assertThat(get(behind, "a", true)).isEqualTo("1");
        // The proxy's cache doesn't notice writes that bypass it, only its own.
        KVGrpc.newBlockingStub(member).put(put("a", "2"));
        assertThat(get(behind, "a", true)).isEqualTo("1");
        assertThat(get(behind, "a", false)).isEqualTo("2");
        KVGrpc.newBlockingStub(behind).put(put("a", "3"));
        assertThat(get(behind, "a", true)).isEqualTo("3");
        KVGrpc.newBlockingStub(behind)
                .txn(
                        TxnRequest.newBuilder()
                                .addSuccess(RequestOp.newBuilder().setRequestPut(put("a", "4")))
                                .build());
        assertThat(get(behind, "a", true)).isEqualTo("4");
        KVGrpc.newBlockingStub(member).put(put("a", "5"));
        KVGrpc.newBlockingStub(behind)
                .txn(TextFormat.parse("compare { key: 'a' }", TxnRequest.class));
        assertThat(get(behind, "a", true)).isEqualTo("5");
        KVGrpc.newBlockingStub(behind)
                .deleteRange(
                        DeleteRangeRequest.newBuilder()
                                .setKey(key("\0"))
                                .setRangeEnd(key("\0"))
                                .build());
        assertThat(get(behind, "a", true)).isEqualTo("none");
    }

    @Test
    void clientsSeeOnlyTheirNamespace() throws Exception {
        ManagedChannel behind = connect(proxy("--namespace=n/"));
        ManagedChannel member = connect(cluster.endpoints().getFirst());
        KVGrpc.newBlockingStub(member).put(put("outside", "x"));
        Received<WatchResponse> stream = new Received<>();
        WatchGrpc.newStub(behind).watch(stream).onNext(watch("a", 0));
        assertThat(stream.next().getCreated()).isTrue();
        long lease =
                LeaseGrpc.newBlockingStub(behind)
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(100).build())
                        .getID();
        KVGrpc.newBlockingStub(behind).put(put("a", "1").toBuilder().setLease(lease).build());
        KVGrpc.newBlockingStub(member).put(put("outside", "x").toBuilder().setLease(lease).build());
        assertThat(stream.next().getEvents(0).getKv().getKey()).isEqualTo(key("a"));
        assertThat(get(member, "n/a", false)).isEqualTo("1");
        var all =
                KVGrpc.newBlockingStub(behind)
                        .range(
                                RangeRequest.newBuilder()
                                        .setKey(key("\0"))
                                        .setRangeEnd(key("\0"))
                                        .build());
        assertThat(all.getKvsList())
                .extracting(kv -> kv.getKey().toStringUtf8())
                .containsExactly("a");
        assertThat(
                        LeaseGrpc.newBlockingStub(behind)
                                .leaseTimeToLive(
                                        LeaseTimeToLiveRequest.newBuilder()
                                                .setID(lease)
                                                .setKeys(true)
                                                .build())
                                .getKeysList())
                .containsExactly(key("a"));
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(behind).put(put("", "1")))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("etcdserver: key is not provided");
    }

    @Test
    void aWriteWaitsForAMember() throws Exception {
        cluster.stop(0);
        var written = KVGrpc.newFutureStub(connect(proxy())).put(put("a", "1"));
        awaitLog("waiting for a member");
        cluster.start(0);
        assertThat(written.get(1, TimeUnit.MINUTES).getHeader().getRevision()).isEqualTo(2);
    }

    @Test
    void orderingBeginsWithALinearizableRead() throws Exception {
        proxy("--experimental-serializable-ordering");
        assertThat(metric("grpc_server_started_total", "\"Range\"")).isOne();
    }

    @Test
    void aLargeRequestIsRefused() throws Exception {
        var kv = KVGrpc.newBlockingStub(connect(proxy("--max-send-bytes=10")));
        assertThatThrownBy(() -> kv.put(put("a", "123456")))
                .hasMessage(
                        "RESOURCE_EXHAUSTED: trying to send message larger than max (11 vs. 10)");
    }
}

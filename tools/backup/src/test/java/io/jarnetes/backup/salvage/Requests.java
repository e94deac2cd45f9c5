package io.jarnetes.backup.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmType;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseRevokeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import java.util.stream.Stream;

/** Short forms of the requests in a WAL. */
final class Requests {
    private Requests() {}

    private static ByteString bytes(String text) {
        return ByteString.copyFrom(text, ISO_8859_1);
    }

    static InternalRaftRequest put(String key, String value) {
        return put(key, value, 0);
    }

    static InternalRaftRequest put(String key, String value, long lease) {
        return InternalRaftRequest.newBuilder()
                .setPut(
                        PutRequest.newBuilder()
                                .setKey(bytes(key))
                                .setValue(bytes(value))
                                .setLease(lease))
                .build();
    }

    /** The beginning of an object in Kubernetes' protobuf, up to its UID. */
    static String object(long uid) {
        return "k8s\0\n\0\022\053\n\051\n\001a\052\044" + "%036d".formatted(uid);
    }

    static InternalRaftRequest touch(String key) {
        return InternalRaftRequest.newBuilder()
                .setPut(PutRequest.newBuilder().setKey(bytes(key)).setIgnoreValue(true))
                .build();
    }

    static InternalRaftRequest delete(String key, String end) {
        return InternalRaftRequest.newBuilder()
                .setDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(end)))
                .build();
    }

    /** A transaction that compares the key's mod revision. */
    static InternalRaftRequest when(
            String key, long revision, InternalRaftRequest then, InternalRaftRequest... otherwise) {
        TxnRequest.Builder txn = TxnRequest.newBuilder().addSuccess(op(then));
        txn.addCompareBuilder()
                .setKey(bytes(key))
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(revision);
        Stream.of(otherwise).map(Requests::op).forEach(txn::addFailure);
        return InternalRaftRequest.newBuilder().setTxn(txn).build();
    }

    private static RequestOp op(InternalRaftRequest request) {
        RequestOp.Builder op = RequestOp.newBuilder();
        if (request.hasTxn()) {
            return op.setRequestTxn(request.getTxn()).build();
        }
        return request.hasPut()
                ? op.setRequestPut(request.getPut()).build()
                : op.setRequestDeleteRange(request.getDeleteRange()).build();
    }

    static InternalRaftRequest grant(long lease) {
        return InternalRaftRequest.newBuilder()
                .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(lease).setTTL(60))
                .build();
    }

    static InternalRaftRequest revoke(long lease) {
        return InternalRaftRequest.newBuilder()
                .setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease))
                .build();
    }

    static InternalRaftRequest noSpace(boolean raised) {
        AlarmRequest.AlarmAction action =
                raised ? AlarmRequest.AlarmAction.ACTIVATE : AlarmRequest.AlarmAction.DEACTIVATE;
        return InternalRaftRequest.newBuilder()
                .setAlarm(
                        AlarmRequest.newBuilder()
                                .setMemberID(1)
                                .setAlarm(AlarmType.NOSPACE)
                                .setAction(action))
                .build();
    }
}

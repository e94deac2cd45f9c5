package io.jarnetes.tests.etcd.mixed.history;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.tests.etcd.mixed.history.History.Entry;
import io.jarnetes.tests.etcd.mixed.history.History.Response;
import java.util.List;

/**
 * @param value unique in a history; empty unless the request may put it
 * @param expected the mod revision that a swap compares; 0 for a key that doesn't exist
 */
record Request(Kind kind, String key, String value, long expected) {

    /** As both key and end of a range, this stands for all keys. */
    static final ByteString ALL = ByteString.copyFromUtf8("\0");

    enum Kind {
        GET,
        LIST,
        /** A serializable list. The model allows it no more than any other, to show a failure. */
        LOCAL_LIST,
        PUT,
        DELETE,
        /** The transaction with which Kubernetes updates an object. */
        SWAP
    }

    static Request of(Kind kind, String key) {
        return new Request(kind, key, "", 0);
    }

    Response send(KVGrpc.KVBlockingStub kv) {
        ByteString name = ByteString.copyFromUtf8(key);
        RangeRequest.Builder get = RangeRequest.newBuilder().setKey(name);
        PutRequest put =
                PutRequest.newBuilder()
                        .setKey(name)
                        .setValue(ByteString.copyFromUtf8(value))
                        .build();
        return switch (kind) {
            case GET -> found(kv.range(get.build()));
            case LIST, LOCAL_LIST -> {
                get.setKey(ALL).setRangeEnd(ALL).setSerializable(kind == Kind.LOCAL_LIST);
                yield found(kv.range(get.build()));
            }
            case PUT -> written(kv.put(put).getHeader(), true);
            case DELETE -> {
                var answer = kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(name).build());
                yield written(answer.getHeader(), answer.getDeleted() > 0);
            }
            case SWAP -> {
                TxnResponse answer = kv.txn(swap(put, get.build()));
                yield answer.getSucceeded()
                        ? written(answer.getHeader(), true)
                        : found(answer.getHeader(), answer.getResponses(0).getResponseRange());
            }
        };
    }

    private TxnRequest swap(PutRequest put, RangeRequest get) {
        return TxnRequest.newBuilder()
                .addCompare(
                        Compare.newBuilder()
                                .setKey(put.getKey())
                                .setTarget(Compare.CompareTarget.MOD)
                                .setResult(Compare.CompareResult.EQUAL)
                                .setModRevision(expected))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .addFailure(RequestOp.newBuilder().setRequestRange(get))
                .build();
    }

    private static Response written(ResponseHeader header, boolean changed) {
        return new Response(header.getRevision(), changed, List.of());
    }

    private static Response found(RangeResponse range) {
        return found(range.getHeader(), range);
    }

    private static Response found(ResponseHeader header, RangeResponse range) {
        return new Response(
                header.getRevision(), false, range.getKvsList().stream().map(Entry::of).toList());
    }
}

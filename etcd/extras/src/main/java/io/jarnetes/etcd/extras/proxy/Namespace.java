package io.jarnetes.etcd.extras.proxy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.etcd.proto.mvccpb.Event;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import java.util.List;

/** {@code --namespace}: clients see the keys that begin with a prefix, without it. */
final class Namespace {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final ByteString prefix;

    Namespace(String prefix) {
        this.prefix = ByteString.copyFromUtf8(prefix);
    }

    private boolean isEverything() {
        return prefix.isEmpty();
    }

    ByteString key(ByteString key) {
        return prefix.concat(key);
    }

    /**
     * The end of a range, with the prefix. A range without an end must stop after the last key with
     * the prefix.
     */
    ByteString end(ByteString end) {
        if (end.isEmpty() || isEverything()) {
            return end;
        }
        return end.equals(ZERO) ? after(prefix) : prefix.concat(end);
    }

    /** The first key after all keys with this prefix. */
    static ByteString after(ByteString prefix) {
        return ByteString.copyFrom(Keys.prefixEnd(prefix.toByteArray()));
    }

    /** Refuses an empty key, which is invalid but would become valid with the prefix. */
    private void requireKey(ByteString key, ByteString end) {
        if (key.isEmpty() && end.isEmpty() && !isEverything()) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("etcdserver: key is not provided")
                    .asRuntimeException();
        }
    }

    RangeRequest in(RangeRequest r) {
        requireKey(r.getKey(), r.getRangeEnd());
        return isEverything()
                ? r
                : r.toBuilder().setKey(key(r.getKey())).setRangeEnd(end(r.getRangeEnd())).build();
    }

    PutRequest in(PutRequest r) {
        requireKey(r.getKey(), ByteString.EMPTY);
        return isEverything() ? r : r.toBuilder().setKey(key(r.getKey())).build();
    }

    DeleteRangeRequest in(DeleteRangeRequest r) {
        requireKey(r.getKey(), r.getRangeEnd());
        return isEverything()
                ? r
                : r.toBuilder().setKey(key(r.getKey())).setRangeEnd(end(r.getRangeEnd())).build();
    }

    TxnRequest in(TxnRequest r) {
        if (isEverything()) {
            return r;
        }
        TxnRequest.Builder inner = TxnRequest.newBuilder();
        for (Compare compare : r.getCompareList()) {
            inner.addCompare(
                    compare.toBuilder()
                            .setKey(key(compare.getKey()))
                            .setRangeEnd(end(compare.getRangeEnd())));
        }
        r.getSuccessList().forEach(op -> inner.addSuccess(in(op)));
        r.getFailureList().forEach(op -> inner.addFailure(in(op)));
        return inner.build();
    }

    private RequestOp in(RequestOp op) {
        RequestOp.Builder inner = RequestOp.newBuilder();
        switch (op.getRequestCase()) {
            case REQUEST_RANGE -> inner.setRequestRange(in(op.getRequestRange()));
            case REQUEST_PUT -> inner.setRequestPut(in(op.getRequestPut()));
            case REQUEST_DELETE_RANGE ->
                    inner.setRequestDeleteRange(in(op.getRequestDeleteRange()));
            case REQUEST_TXN -> inner.setRequestTxn(in(op.getRequestTxn()));
            case REQUEST_NOT_SET -> {}
        }
        return inner.build();
    }

    private KeyValue out(KeyValue kv) {
        return kv.toBuilder().setKey(without(kv.getKey())).build();
    }

    private ByteString without(ByteString key) {
        return key.startsWith(prefix) ? key.substring(prefix.size()) : key;
    }

    RangeResponse out(RangeResponse r) {
        if (isEverything()) {
            return r;
        }
        List<KeyValue> kvs = r.getKvsList().stream().map(this::out).toList();
        return r.toBuilder().clearKvs().addAllKvs(kvs).build();
    }

    PutResponse out(PutResponse r) {
        return isEverything() || !r.hasPrevKv()
                ? r
                : r.toBuilder().setPrevKv(out(r.getPrevKv())).build();
    }

    DeleteRangeResponse out(DeleteRangeResponse r) {
        if (isEverything()) {
            return r;
        }
        List<KeyValue> kvs = r.getPrevKvsList().stream().map(this::out).toList();
        return r.toBuilder().clearPrevKvs().addAllPrevKvs(kvs).build();
    }

    TxnResponse out(TxnResponse r) {
        if (isEverything()) {
            return r;
        }
        List<ResponseOp> all = r.getResponsesList().stream().map(this::out).toList();
        return r.toBuilder().clearResponses().addAllResponses(all).build();
    }

    private ResponseOp out(ResponseOp op) {
        ResponseOp.Builder outer = ResponseOp.newBuilder();
        switch (op.getResponseCase()) {
            case RESPONSE_RANGE -> outer.setResponseRange(out(op.getResponseRange()));
            case RESPONSE_PUT -> outer.setResponsePut(out(op.getResponsePut()));
            case RESPONSE_DELETE_RANGE ->
                    outer.setResponseDeleteRange(out(op.getResponseDeleteRange()));
            case RESPONSE_TXN -> outer.setResponseTxn(out(op.getResponseTxn()));
            case RESPONSE_NOT_SET -> {}
        }
        return outer.build();
    }

    LeaseTimeToLiveResponse out(LeaseTimeToLiveResponse r) {
        if (isEverything()) {
            return r;
        }
        List<ByteString> keys =
                r.getKeysList().stream()
                        .filter(key -> key.startsWith(prefix))
                        .map(this::without)
                        .toList();
        return r.toBuilder().clearKeys().addAllKeys(keys).build();
    }

    Event out(Event event) {
        if (isEverything()) {
            return event;
        }
        Event.Builder outer = event.toBuilder().setKv(out(event.getKv()));
        if (event.hasPrevKv()) {
            outer.setPrevKv(out(event.getPrevKv()));
        }
        return outer.build();
    }
}

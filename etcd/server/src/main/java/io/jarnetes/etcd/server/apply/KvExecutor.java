package io.jarnetes.etcd.server.apply;

import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.DeleteResult;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.mvcc.RangeOptions;
import io.jarnetes.etcd.storage.mvcc.ReadTxn;
import io.jarnetes.etcd.storage.mvcc.WriteTxn;
import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import java.util.List;
import java.util.function.Consumer;

/** Executes KV requests on the store. The service has already checked that they are well-formed. */
public final class KvExecutor {
    private final Mvcc mvcc;
    private final Lessor lessor;
    private final ApplyRules rules;

    public KvExecutor(Mvcc mvcc, Lessor lessor, ApplyRules rules) {
        this.mvcc = mvcc;
        this.lessor = lessor;
        this.rules = rules;
    }

    /**
     * @throws io.jarnetes.etcd.storage.mvcc.kv.MvccException if the revision is compacted or
     *     doesn't exist yet
     */
    public RangeResponse range(RangeRequest request) {
        try (ReadTxn txn = mvcc.read()) {
            return ResponseRoom.within(RangeExecutor.range(txn, request, rules)::message);
        }
    }

    /**
     * Reads without copying. The answer is valid only until {@code use} returns or throws, because
     * the transaction is closed then.
     *
     * @throws io.jarnetes.etcd.storage.mvcc.kv.MvccException if the revision is compacted or
     *     doesn't exist yet
     */
    public void range(RangeRequest request, Consumer<RangeAnswer> use) {
        try (ReadTxn txn = mvcc.read()) {
            use.accept(RangeExecutor.range(txn, request, rules));
        }
    }

    /**
     * Reads the next keys of a stream, like {@link #range}, but without counting the keys after
     * them.
     */
    public void part(RangeRequest request, Consumer<RangeAnswer> use) {
        try (ReadTxn txn = mvcc.read()) {
            use.accept(RangeExecutor.part(txn, request));
        }
    }

    PutResponse put(PutRequest request) {
        requireLease(request.getLease());
        if (request.getIgnoreValue() || request.getIgnoreLease()) {
            try (ReadTxn before = mvcc.read()) {
                requireKey(before, request);
            }
        }
        try (WriteTxn txn = mvcc.write()) {
            return ResponseRoom.within(room -> put(txn, request, room));
        }
    }

    DeleteRangeResponse deleteRange(DeleteRangeRequest request) {
        try (WriteTxn txn = mvcc.write()) {
            return ResponseRoom.within(room -> deleteRange(txn, request, room));
        }
    }

    /** Executes a transaction without writes, on any thread. */
    public TxnResponse readOnlyTxn(TxnRequest request) {
        try (ReadTxn txn = mvcc.read()) {
            TxnPlan plan = TxnPlan.of(txn, request);
            plan.check(txn, lessor, rules);
            return plan.execute(txn, rules);
        }
    }

    /**
     * Refuses a transaction that would fail at present. May be called on any thread.
     *
     * @throws RuntimeException of the store, the lessor or the server
     */
    public void requireDoable(TxnRequest request) {
        try (ReadTxn now = mvcc.read()) {
            TxnPlan.of(now, request).check(now, lessor, rules);
        }
    }

    TxnResponse txn(TxnRequest request) {
        TxnPlan plan;
        // Compares and checks use the state before the transaction.
        try (ReadTxn before = mvcc.read()) {
            plan = TxnPlan.of(before, request);
            plan.check(before, lessor, rules);
        }
        try (WriteTxn txn = mvcc.write()) {
            return plan.execute(txn, rules);
        }
    }

    private void requireLease(long id) {
        TxnPlan.requireLease(lessor, id);
    }

    static void requireKey(ReadTxn txn, PutRequest request) {
        if (current(txn, request).isEmpty()) {
            throw ServerError.KEY_NOT_FOUND.exception();
        }
    }

    private static List<KeyValue> current(ReadTxn txn, PutRequest request) {
        KeyRange key = KeyRange.of(request.getKey().toByteArray());
        return txn.range(key, RangeOptions.LATEST).kvs();
    }

    static PutResponse put(WriteTxn txn, PutRequest request, ResponseRoom room) {
        PutResponse.Builder response = PutResponse.newBuilder();
        byte[] value = request.getValue().toByteArray();
        long lease = request.getLease();
        if (request.getIgnoreValue() || request.getIgnoreLease() || request.getPrevKv()) {
            List<KeyValue> previous = current(txn, request);
            if (!previous.isEmpty()) {
                KeyValue was = previous.getFirst();
                value = request.getIgnoreValue() ? was.value() : value;
                lease = request.getIgnoreLease() ? was.lease() : lease;
                if (request.getPrevKv() && room.take(was.value().length)) {
                    response.setPrevKv(Messages.keyValue(was));
                }
            }
        }
        long revision = txn.put(request.getKey().toByteArray(), value, lease);
        return response.setHeader(Messages.revision(revision)).build();
    }

    static DeleteRangeResponse deleteRange(
            WriteTxn txn, DeleteRangeRequest request, ResponseRoom room) {
        DeleteRangeResponse.Builder response = DeleteRangeResponse.newBuilder();
        KeyRange range = Messages.range(request.getKey(), request.getRangeEnd());
        if (request.getPrevKv()) {
            room.copy(txn.stored(range, RangeOptions.LATEST).kvs(), false, response::addPrevKvs);
        }
        DeleteResult result = txn.deleteRange(range);
        return response.setDeleted(result.deleted())
                .setHeader(Messages.revision(result.revision()))
                .build();
    }
}

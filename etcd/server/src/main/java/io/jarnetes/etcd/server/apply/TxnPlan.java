package io.jarnetes.etcd.server.apply;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.Compare.CompareTarget;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.RangeOptions;
import io.jarnetes.etcd.storage.mvcc.ReadTxn;
import io.jarnetes.etcd.storage.mvcc.WriteTxn;
import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import io.jarnetes.etcd.storage.mvcc.kv.MvccException;
import io.jarnetes.etcd.storage.mvcc.kv.StoredKeyValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * A transaction after its compares were evaluated: the operations that will be executed.
 *
 * @param succeeded whether all compares held
 * @param ops the operations of the chosen branch
 * @param nested the plans of those operations that are transactions, in order
 */
record TxnPlan(boolean succeeded, List<RequestOp> ops, List<TxnPlan> nested) {

    /** Stands for a missing key in compares. */
    private static final KeyValue MISSING = new KeyValue(new byte[0], 0, 0, 0, new byte[0], 0);

    /** Evaluates all compares, including nested ones, on the state before the transaction. */
    static TxnPlan of(ReadTxn before, TxnRequest request) {
        boolean holds = request.getCompareList().stream().allMatch(c -> holds(before, c));
        List<RequestOp> ops = holds ? request.getSuccessList() : request.getFailureList();
        List<TxnPlan> nested = new ArrayList<>();
        for (RequestOp op : ops) {
            if (op.hasRequestTxn()) {
                nested.add(of(before, op.getRequestTxn()));
            }
        }
        return new TxnPlan(holds, ops, nested);
    }

    private static boolean holds(ReadTxn before, Compare compare) {
        List<StoredKeyValue> kvs =
                before.stored(
                                Messages.range(compare.getKey(), compare.getRangeEnd()),
                                RangeOptions.LATEST)
                        .kvs();
        boolean ofValue = compare.getTarget() == CompareTarget.VALUE;
        if (kvs.isEmpty()) {
            // A compare with the value of a missing key always fails, whatever the operator.
            return !ofValue && holds(MISSING, compare);
        }
        return kvs.stream()
                .allMatch(kv -> holds(ofValue ? kv.keyValue() : kv.withoutValue(), compare));
    }

    private static boolean holds(KeyValue kv, Compare compare) {
        int order =
                switch (compare.getTarget()) {
                    case VALUE -> compareValue(kv.value(), compare.getValue());
                    case CREATE -> Long.compare(kv.createRevision(), compare.getCreateRevision());
                    case MOD -> Long.compare(kv.modRevision(), compare.getModRevision());
                    case VERSION -> Long.compare(kv.version(), compare.getVersion());
                    case LEASE -> Long.compare(kv.lease(), compare.getLease());
                    case UNRECOGNIZED -> 0;
                };
        return switch (compare.getResult()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case UNRECOGNIZED -> true;
        };
    }

    private static int compareValue(byte[] value, ByteString other) {
        return Arrays.compareUnsigned(value, other.toByteArray());
    }

    /**
     * Checks that every operation will succeed.
     *
     * @throws RuntimeException of the store, the lessor or the server: the transaction is refused
     */
    void check(ReadTxn before, Lessor lessor, ApplyRules rules) {
        switch (rules) {
            case V3_5 -> {
                // First check all puts, including nested ones, then all ranges. The order matters,
                // because the first failure is reported.
                check(put -> checkPut(before, lessor, put), range -> {});
                check(put -> {}, range -> checkRange(before, range));
            }
            case V3_6 ->
                    check(put -> checkPut(before, lessor, put), range -> checkRange(before, range));
            case V3_7 ->
                    // Like for a single put, check the lease before the key.
                    check(
                            put -> {
                                requireLease(lessor, put.getLease());
                                checkPut(before, lessor, put);
                            },
                            range -> checkRange(before, range));
        }
    }

    private void check(Consumer<PutRequest> puts, Consumer<RangeRequest> ranges) {
        int next = 0;
        for (RequestOp op : ops) {
            switch (op.getRequestCase()) {
                case REQUEST_RANGE -> ranges.accept(op.getRequestRange());
                case REQUEST_PUT -> puts.accept(op.getRequestPut());
                case REQUEST_TXN -> nested.get(next++).check(puts, ranges);
                case REQUEST_DELETE_RANGE, REQUEST_NOT_SET -> {}
            }
        }
    }

    /**
     * Counting a single key is the cheapest way to let the store check the revision. Elsewhere a
     * negative revision means the current one, but upstream's check here treats it as compacted.
     */
    private static void checkRange(ReadTxn before, RangeRequest range) {
        if (range.getRevision() < 0 && range.getRevision() < before.firstRevision()) {
            throw new MvccException(MvccException.Code.COMPACTED);
        }
        if (range.getRevision() > 0) {
            before.range(
                    KeyRange.of(range.getKey().toByteArray()),
                    new RangeOptions(1, range.getRevision(), true, true));
        }
    }

    private static void checkPut(ReadTxn before, Lessor lessor, PutRequest put) {
        if (put.getIgnoreValue() || put.getIgnoreLease()) {
            KvExecutor.requireKey(before, put);
        }
        requireLease(lessor, put.getLease());
    }

    static void requireLease(Lessor lessor, long id) {
        if (id != 0 && !lessor.exists(id)) {
            throw ServerError.LEASE_NOT_FOUND.exception();
        }
    }

    /** Executes the plan; {@code txn} must be a {@link WriteTxn} if anything is written. */
    TxnResponse execute(ReadTxn txn, ApplyRules rules) {
        return ResponseRoom.within(room -> operations(txn, rules, room))
                .setHeader(Messages.revision(txn.revision()))
                .build();
    }

    private TxnResponse.Builder operations(ReadTxn txn, ApplyRules rules, ResponseRoom room) {
        TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(succeeded);
        int next = 0;
        for (RequestOp op : ops) {
            ResponseOp.Builder answer = ResponseOp.newBuilder();
            switch (op.getRequestCase()) {
                case REQUEST_RANGE ->
                        answer.setResponseRange(
                                RangeExecutor.range(txn, op.getRequestRange(), rules)
                                        .message(room));
                case REQUEST_PUT ->
                        answer.setResponsePut(
                                KvExecutor.put((WriteTxn) txn, op.getRequestPut(), room));
                case REQUEST_DELETE_RANGE ->
                        answer.setResponseDeleteRange(
                                KvExecutor.deleteRange(
                                        (WriteTxn) txn, op.getRequestDeleteRange(), room));
                case REQUEST_TXN ->
                        // Upstream leaves the header of an inner transaction empty.
                        answer.setResponseTxn(
                                nested.get(next++)
                                        .operations(txn, rules, room)
                                        .setHeader(ResponseHeader.getDefaultInstance()));
                case REQUEST_NOT_SET -> {}
            }
            response.addResponses(answer);
        }
        return response;
    }
}

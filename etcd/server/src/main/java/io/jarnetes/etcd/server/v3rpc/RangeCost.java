package io.jarnetes.etcd.server.v3rpc;

import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.server.apply.RangeExecutor;
import java.util.List;

/**
 * Decides which reads may take too long for an event loop.
 *
 * @param storedKeys the number of keys in the store
 */
record RangeCost(long storedKeys) {
    /** The largest number of keys that is read on an event loop; each may have a megabyte. */
    private static final long FEW_KEYS = 4;

    /** A range counts the keys beyond its limit too, which is quick for at most this many. */
    private static final long COUNTED_KEYS = 20_000;

    /** The largest number of operations of a transaction on an event loop. */
    private static final int FEW_OPS = 16;

    boolean isLarge(RangeRequest request) {
        boolean few =
                request.getLimit() > 0
                        && request.getLimit() <= FEW_KEYS
                        && storedKeys <= COUNTED_KEYS
                        && !RangeExecutor.ignoresLimit(request);
        return !request.getRangeEnd().isEmpty() && !few;
    }

    boolean isLarge(TxnRequest txn) {
        return txn.getCompareList().stream().anyMatch(compare -> !compare.getRangeEnd().isEmpty())
                || isLarge(txn.getSuccessList())
                || isLarge(txn.getFailureList());
    }

    private boolean isLarge(List<RequestOp> ops) {
        return ops.size() > FEW_OPS
                || ops.stream().anyMatch(op -> op.hasRequestTxn() || isLarge(op.getRequestRange()));
    }
}

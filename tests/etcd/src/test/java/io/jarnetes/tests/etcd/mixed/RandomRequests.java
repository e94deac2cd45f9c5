package io.jarnetes.tests.etcd.mixed;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.Compare.CompareResult;
import io.jarnetes.etcd.proto.etcdserverpb.Compare.CompareTarget;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Random KV requests. There are only a few keys, so that requests affect each other. */
final class RandomRequests {
    private static final int KEYS = 24;
    private static final int MAX_OPS = 5;
    private static final int MAX_DEPTH = 2;

    private final Random random;
    private final List<Long> leases;

    /**
     * @param leases ids of leases for puts, which needn't exist
     */
    RandomRequests(Random random, List<Long> leases) {
        this.random = random;
        this.leases = leases;
    }

    ByteString key() {
        return ByteString.copyFromUtf8("k%02d".formatted(random.nextInt(KEYS)));
    }

    private ByteString value() {
        byte[] value = new byte[random.nextInt(10) == 0 ? 2_000 : random.nextInt(20)];
        random.nextBytes(value);
        return ByteString.copyFrom(value);
    }

    PutRequest put() {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(key());
        put.setPrevKv(random.nextInt(4) == 0);
        if (random.nextInt(8) == 0) {
            put.setIgnoreValue(true);
        } else {
            put.setValue(value());
        }
        if (random.nextInt(8) == 0) {
            put.setIgnoreLease(true);
        } else if (!leases.isEmpty() && random.nextInt(3) == 0) {
            put.setLease(leases.get(random.nextInt(leases.size())));
        }
        return put.build();
    }

    /**
     * A range without a revision. In a transaction, upstream checks the revision only on the member
     * that the client called. If it is compacted there, that member's data would differ from the
     * others'.
     */
    RangeRequest range() {
        RangeRequest.Builder range = RangeRequest.newBuilder().setKey(key());
        if (random.nextBoolean()) {
            range.setRangeEnd(end());
        }
        return range.setCountOnly(random.nextInt(4) == 0).build();
    }

    DeleteRangeRequest delete() {
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder().setKey(key());
        if (random.nextInt(3) == 0) {
            delete.setRangeEnd(key());
        }
        return delete.setPrevKv(random.nextInt(4) == 0).build();
    }

    /** A random end: another key, or no upper bound. */
    private ByteString end() {
        return random.nextInt(4) == 0 ? ByteString.copyFrom(new byte[1]) : key();
    }

    TxnRequest txn() {
        return txn(MAX_DEPTH, new HashSet<>());
    }

    /**
     * @param written the keys that the transaction already puts; each may be put only once
     */
    private TxnRequest txn(int depth, Set<ByteString> written) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
            txn.addCompare(compare());
        }
        for (int i = random.nextInt(MAX_OPS); i > 0; i--) {
            txn.addSuccess(operation(depth, written));
        }
        for (int i = random.nextInt(MAX_OPS); i > 0; i--) {
            txn.addFailure(operation(depth, written));
        }
        return txn.build();
    }

    /**
     * A copy without the ranges that upstream checks only on the member that the client called. The
     * other members apply the rest of the transaction even if the caller has no permission for
     * these ranges.
     */
    static TxnRequest withoutOuterRanges(TxnRequest txn) {
        TxnRequest.Builder less = txn.toBuilder().clearSuccess().clearFailure();
        txn.getSuccessList().stream().filter(op -> !op.hasRequestRange()).forEach(less::addSuccess);
        txn.getFailureList().stream().filter(op -> !op.hasRequestRange()).forEach(less::addFailure);
        return less.build();
    }

    private RequestOp operation(int depth, Set<ByteString> written) {
        RequestOp.Builder op = RequestOp.newBuilder();
        switch (random.nextInt(depth > 0 ? 6 : 5)) {
            case 0 -> op.setRequestRange(range());
            case 1 -> {
                ByteString key = key();
                // A put and a delete of the same key in one transaction are usually refused.
                if (written.add(key)) {
                    op.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
                } else {
                    op.setRequestRange(range());
                }
            }
            case 5 -> op.setRequestTxn(txn(depth - 1, written));
            default -> {
                PutRequest put = put();
                if (written.add(put.getKey())) {
                    op.setRequestPut(put);
                } else {
                    op.setRequestRange(range());
                }
            }
        }
        return op.build();
    }

    private Compare compare() {
        Compare.Builder compare = Compare.newBuilder().setKey(key());
        if (random.nextInt(5) == 0) {
            compare.setRangeEnd(end());
        }
        compare.setResult(CompareResult.forNumber(random.nextInt(4)));
        CompareTarget target = CompareTarget.forNumber(random.nextInt(5));
        compare.setTarget(target);
        long number = random.nextInt(4);
        switch (target) {
            case VERSION -> compare.setVersion(number);
            case CREATE -> compare.setCreateRevision(number * random.nextInt(100));
            case MOD -> compare.setModRevision(number * random.nextInt(100));
            case VALUE -> compare.setValue(value());
            case LEASE ->
                    compare.setLease(
                            leases.isEmpty() ? 0 : leases.get(random.nextInt(leases.size())));
            case UNRECOGNIZED -> throw new IllegalStateException("a target that nobody knows");
        }
        return compare.build();
    }
}

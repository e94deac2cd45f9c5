package io.jarnetes.backup.salvage;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RequestHeader;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes random requests, and works out what they store without using any of etcd's code. */
final class KnownHistory {
    private static final long UNKNOWN_LEASE = 999_999;
    private static final String API = "/registry/things/";

    private final RandomGenerator random;
    private final int keys;
    private final Map<String, NavigableMap<Long, Pair>> writes = new TreeMap<>();
    private final List<Long> leases = new ArrayList<>();
    private final List<TxnRequest> updates = new ArrayList<>();
    private long revision = 1;
    private long compacted;
    private long serial;

    KnownHistory(RandomGenerator random) {
        this.random = random;
        keys = random.nextInt(5, 60);
    }

    long revision() {
        return revision;
    }

    /** The puts and deletions of a key, by revision. */
    NavigableMap<Long, Pair> of(String key) {
        return writes.getOrDefault(key, Collections.emptyNavigableMap());
    }

    Stream<Pair> values() {
        return writes.values().stream()
                .flatMap(all -> all.values().stream())
                .filter(pair -> !pair.deleted());
    }

    /** A request that etcd must apply next. */
    InternalRaftRequest next() {
        InternalRaftRequest.Builder request = request();
        long at = revision + 1;
        switch (random.nextInt(24)) {
            case 0 -> leaseOrCompaction(request, at);
            case 1 -> {
                leases.add(serial);
                request.getLeaseGrantBuilder().setID(serial).setTTL(100_000);
            }
            case 2 -> request.setPut(put(key()).toBuilder().setLease(UNKNOWN_LEASE));
            case 3 -> request.setDeleteRange(apply(deletion(key()), at).getRequestDeleteRange());
            case 4, 5, 6 -> request.setPut(apply(op(put(key())), at).getRequestPut());
            default -> {
                TxnRequest txn = repeatedOrNew();
                boolean holds = holds(txn);
                (holds ? txn.getSuccessList() : txn.getFailureList()).forEach(op -> apply(op, at));
                request.setTxn(txn);
            }
        }
        return request.build();
    }

    /** A request that would succeed, for an entry that is never committed. */
    InternalRaftRequest neverApplied() {
        return request().setTxn(transaction(true)).build();
    }

    private InternalRaftRequest.Builder request() {
        return InternalRaftRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setID(++serial));
    }

    private void leaseOrCompaction(InternalRaftRequest.Builder request, long at) {
        if (random.nextBoolean() && compacted < revision) {
            compacted = random.nextLong(compacted, revision) + 1;
            request.getCompactionBuilder().setRevision(compacted).setPhysical(true);
        } else {
            long lease = leases.isEmpty() ? UNKNOWN_LEASE : leases.removeFirst();
            request.getLeaseRevokeBuilder().setID(lease);
            delete(pair -> pair.lease() == lease, at);
        }
    }

    /** Two clients can send the same update, and then the second one fails. */
    private TxnRequest repeatedOrNew() {
        if (!updates.isEmpty() && random.nextInt(8) == 0) {
            return updates.remove(random.nextInt(updates.size()));
        }
        TxnRequest txn = transaction(random.nextInt(4) > 0);
        if (holds(txn) && txn.getCompare(0).getModRevision() > 0 && txn.getFailureCount() == 1) {
            updates.add(txn);
        }
        return txn;
    }

    private boolean holds(TxnRequest txn) {
        Compare compare = txn.getCompare(0);
        return compare.getModRevision() == guard(compare.getKey().toStringUtf8(), true);
    }

    /** An API server can name a stale revision, and other clients any revision. */
    private long guard(String key, boolean fresh) {
        if (fresh) {
            Pair now = current(key);
            return now == null ? 0 : now.revision();
        }
        if (!key.startsWith(API) && random.nextBoolean()) {
            return random.nextLong(revision + 3);
        }
        List<Pair> had = of(key).values().stream().filter(pair -> !pair.deleted()).toList();
        int chosen = random.nextInt(had.size() + 1);
        return chosen == had.size() ? 0 : had.get(chosen).revision();
    }

    /** Like an API server, it takes the UID from the value that it has read, or makes a new one. */
    private PutRequest object(String key, long guard) {
        ByteString head = copyFromUtf8(Requests.object(serial));
        Pair read = of(key).get(guard);
        byte[] old = read == null ? null : read.value();
        if (old != null && ByteString.copyFrom(old).startsWith(head.substring(0, 4))) {
            head = ByteString.copyFrom(old, 0, head.size());
        }
        PutRequest put = put(key);
        return put.toBuilder().setValue(head.concat(put.getValue())).build();
    }

    /** Most are like an API server's: they compare the revision of the key that they write. */
    private TxnRequest transaction(boolean fresh) {
        String key = key();
        long guard = guard(key, fresh);
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(copyFromUtf8(key))
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(guard);
        switch (random.nextInt(10)) {
            case 0, 1 -> txn.addSuccess(deletion(key));
            case 2 -> txn.addSuccess(op(put(key))).addSuccess(op(put(key + "-twin")));
            case 3 -> txn.addSuccess(op(put(key()))).addFailure(op(put(key())));
            default -> txn.addSuccess(op(key.startsWith(API) ? object(key, guard) : put(key)));
        }
        txn.addFailureBuilder().getRequestRangeBuilder().setKey(copyFromUtf8(key));
        return txn.build();
    }

    private String key() {
        int number = random.nextInt(keys);
        return (number % 4 == 0 ? "/other/" : API) + number;
    }

    /** Each value is unique, and some are longer than a page. */
    private PutRequest put(String key) {
        byte[] value = new byte[8 + random.nextInt(random.nextInt(12) == 0 ? 14_000 : 700)];
        random.nextBytes(value);
        // A last byte of 0 that is alone in its sector would look like a zeroed sector.
        value[value.length - 1] |= 1;
        boolean leased = !leases.isEmpty() && random.nextInt(5) == 0;
        return PutRequest.newBuilder()
                .setKey(copyFromUtf8(key))
                .setValue(
                        ByteString.copyFrom(
                                random.nextBoolean() ? value : Base64.getEncoder().encode(value)))
                .setLease(leased ? leases.get(random.nextInt(leases.size())) : 0)
                .build();
    }

    private static RequestOp op(PutRequest put) {
        return RequestOp.newBuilder().setRequestPut(put).build();
    }

    private RequestOp deletion(String key) {
        RequestOp.Builder op = RequestOp.newBuilder();
        op.getRequestDeleteRangeBuilder()
                .setKey(copyFromUtf8(key))
                .setRangeEnd(copyFromUtf8(random.nextInt(4) == 0 ? key + "~" : ""));
        return op.build();
    }

    private RequestOp apply(RequestOp op, long at) {
        if (op.hasRequestPut()) {
            PutRequest put = op.getRequestPut();
            String key = put.getKey().toStringUtf8();
            Pair old = current(key);
            add(
                    new Pair(
                            key,
                            put.getValue().toByteArray(),
                            old == null ? at : old.created(),
                            at,
                            old == null ? 1 : old.version() + 1,
                            put.getLease()));
        } else if (op.hasRequestDeleteRange()) {
            String key = op.getRequestDeleteRange().getKey().toStringUtf8();
            boolean single = op.getRequestDeleteRange().getRangeEnd().isEmpty();
            delete(pair -> single ? pair.key().equals(key) : pair.key().startsWith(key), at);
        }
        return op;
    }

    private void delete(Predicate<Pair> chosen, long at) {
        for (String key : writes.keySet()) {
            Pair pair = current(key);
            if (pair != null && chosen.test(pair)) {
                add(new Pair(key, null, 0, at, 0, 0));
            }
        }
    }

    private void add(Pair pair) {
        writes.computeIfAbsent(pair.key(), _ -> new TreeMap<>()).put(pair.revision(), pair);
        revision = pair.revision();
    }

    private @Nullable Pair current(String key) {
        Map.Entry<Long, Pair> last = of(key).lastEntry();
        return last == null || last.getValue().deleted() ? null : last.getValue();
    }
}

package io.jarnetes.etcd.server.v3rpc;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.server.apply.KvExecutor;
import io.jarnetes.etcd.server.apply.RangeAnswer;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.v3rpc.call.RangeReply;
import io.jarnetes.etcd.server.v3rpc.call.Rpc;
import io.jarnetes.etcd.server.v3rpc.call.Statuses;
import io.jarnetes.etcd.storage.mvcc.kv.StoredKeyValue;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers RangeStream: sends a range in parts, as fast as the client receives them. Each part is a
 * transaction of its own, so that a slow client doesn't prevent the database from reusing pages.
 * All parts are read at the revision of the first; if that is compacted meanwhile, the stream
 * fails.
 */
final class RangeStreamer {
    /** The number of keys in the first part. Later ones depend on the size of the previous part. */
    private static final long FIRST_KEYS = 10;

    /**
     * A part ends with the pair that reaches this size, because large values may follow small ones.
     */
    private static final long ENOUGH_BYTES = 8 << 20;

    private final EtcdMember member;
    private final KvExecutor kv;
    private final Statuses statuses;
    private final ServerCallStreamObserver<RangeReply> call;
    private final Turns turns;
    private final RangeRequest.Builder next;
    private final long limit;
    private volatile @Nullable Runnable allowed;
    private volatile boolean done;
    private long keys = FIRST_KEYS;
    private long sent;
    private long revision;

    /** Must be created within the method's call, because gRPC accepts no handlers later. */
    RangeStreamer(
            Rpc rpc,
            KvExecutor kv,
            RangeRequest request,
            ServerCallStreamObserver<RangeReply> call) {
        this.member = rpc.member();
        this.kv = kv;
        this.statuses = rpc.statuses();
        this.call = call;
        this.next = request.toBuilder();
        this.limit = request.getLimit() <= 0 ? Long.MAX_VALUE : request.getLimit();
        this.turns = new Turns(member, this::send, this::failed);
        call.setOnReadyHandler(turns::ask);
        call.setOnCancelHandler(() -> done = true);
    }

    /**
     * Begins to send.
     *
     * @param check throws when the caller's rights have changed; run before each part is sent
     */
    void start(Runnable check) {
        allowed = check;
        turns.ask();
    }

    private void send() {
        Runnable check = allowed;
        while (check != null && !done && call.isReady()) {
            long began = System.nanoTime();
            boolean read = false;
            try {
                part(answer -> {
                    check.run();
                    send(shortened(answer));
                });
                read = true;
            } finally {
                member.metrics().range(read, began);
            }
            if (done && !call.isCancelled()) {
                call.onCompleted();
            }
        }
    }

    private void part(Consumer<RangeAnswer> use) {
        if (next.getCountOnly()) {
            kv.range(next.build(), use);
        } else {
            kv.part(next.setLimit(Math.min(keys, limit - sent)).build(), use);
        }
    }

    private static RangeAnswer shortened(RangeAnswer answer) {
        List<StoredKeyValue> kvs = answer.kvs();
        int end = 0;
        for (long bytes = 0; end < kvs.size() && bytes < ENOUGH_BYTES; end++) {
            bytes += kvs.get(end).bytes().byteSize();
        }
        boolean more = answer.more() || end < kvs.size();
        return new RangeAnswer(
                kvs.subList(0, end), answer.keysOnly(), answer.revision(), more, answer.count());
    }

    private void send(RangeAnswer answer) {
        if (revision == 0) {
            revision = answer.revision();
            if (next.getRevision() <= 0) {
                next.setRevision(revision);
            }
        }
        List<StoredKeyValue> kvs = answer.kvs();
        sent += kvs.size();
        if (answer.more()) {
            next.setKey(after(kvs.getLast()));
        }
        if (answer.more() && sent < limit) {
            call.onNext(new RangeReply(null, part(answer, false, 0)));
            resize(kvs);
            return;
        }
        long count = next.getCountOnly() ? answer.count() : sent;
        if (answer.more()) {
            count += rest();
        }
        call.onNext(new RangeReply(member.header(revision), part(answer, answer.more(), count)));
        done = true;
    }

    private static RangeAnswer part(RangeAnswer answer, boolean more, long count) {
        return new RangeAnswer(answer.kvs(), answer.keysOnly(), answer.revision(), more, count);
    }

    private static ByteString after(StoredKeyValue last) {
        return ByteString.copyFrom(last.key().toArray(ValueLayout.JAVA_BYTE))
                .concat(ByteString.copyFrom(new byte[1]));
    }

    /** The number of keys after the limit. */
    private long rest() {
        long[] count = {0};
        kv.range(next.clone().setCountOnly(true).build(), answer -> count[0] = answer.count());
        return count[0];
    }

    /**
     * Adapts the number of keys, so that a part is about as large as the largest request, like
     * upstream's.
     */
    private void resize(List<StoredKeyValue> kvs) {
        long bytes = kvs.stream().mapToLong(kv -> kv.bytes().byteSize()).sum();
        long aim = member.config().limits().maxRequestBytes();
        if (bytes < aim / 2) {
            keys *= 2;
        } else if (bytes > aim * 2) {
            keys = Math.max(1, keys / 2);
        }
    }

    private void failed(Throwable failure) {
        done = true;
        call.onError(statuses.of(failure));
        member.supervisor().check(failure);
    }
}

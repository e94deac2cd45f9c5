package io.jarnetes.etcd.server.apply;

import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import io.jarnetes.etcd.storage.mvcc.kv.StoredKeyValue;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Limits the pairs that are copied to the heap for one response. A transaction may ask for the same
 * large range a hundred times, which would end every member that applies it. So the copies stop at
 * the limit, while the writes go on: they must not depend on a member's heap.
 */
final class ResponseRoom {
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 6;

    /** The objects of one copied pair. */
    private static final int PAIR_BYTES = 128;

    private long left = MAX_BYTES;

    /** Copies the pairs, as far as there is room. */
    void copy(List<StoredKeyValue> kvs, boolean keysOnly, Consumer<KeyValue> sink) {
        for (StoredKeyValue kv : kvs) {
            if (!take((keysOnly ? kv.key() : kv.bytes()).byteSize())) {
                return;
            }
            sink.accept(Messages.keyValue(keysOnly ? kv.withoutValue() : kv.keyValue()));
        }
    }

    /** Whether there is room for a pair of this size. */
    boolean take(long bytes) {
        left -= PAIR_BYTES + bytes;
        return left >= 0;
    }

    /**
     * Builds a response.
     *
     * @throws ServerException afterwards, if pairs were left out
     */
    static <T> T within(Function<ResponseRoom, T> work) {
        ResponseRoom room = new ResponseRoom();
        T response = work.apply(room);
        if (room.left < 0) {
            throw ServerError.RESPONSE_TOO_LARGE.exception();
        }
        return response;
    }
}

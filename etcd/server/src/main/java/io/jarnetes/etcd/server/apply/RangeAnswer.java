package io.jarnetes.etcd.server.apply;

import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.storage.mvcc.kv.StoredKeyValue;
import java.util.List;

/**
 * The answer to a range, without copies of the stored pairs. It must be written out or copied into
 * a message while the transaction that read it is open.
 *
 * @param kvs the pairs, filtered, sorted and limited
 * @param keysOnly whether the values are left out
 * @param revision the store's current revision
 * @param more whether the limit left some out
 * @param count the number of keys in the range
 */
public record RangeAnswer(
        List<StoredKeyValue> kvs, boolean keysOnly, long revision, boolean more, long count) {
    /** A copy that stays valid. */
    RangeResponse message(ResponseRoom room) {
        RangeResponse.Builder response =
                RangeResponse.newBuilder()
                        .setHeader(Messages.revision(revision))
                        .setMore(more)
                        .setCount(count);
        room.copy(kvs, keysOnly, response::addKvs);
        return response.build();
    }
}

package io.jarnetes.etcd.ctl.client;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.ctl.rpc.Deadline;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.ObjIntConsumer;

/** Examines a member's keys without changing any. A refusal is a {@link ClientException}. */
public final class StoreProbe implements AutoCloseable {

    private static final int PAGE_KEYS = 32;
    private static final ByteString NUL = ByteString.copyFrom(new byte[1]);

    private final Client client;
    private final Duration limit;

    /**
     * @param limit the timeout of each call
     */
    public StoreProbe(ClientConfig config, Duration limit) {
        this.client =
                new Client(config, new ClientLog(OutputStream.nullOutputStream(), false, "status"));
        this.limit = limit;
    }

    /** Fails unless this client may read and write the key. */
    public void checkAccess(String name) {
        ByteString key = ByteString.copyFromUtf8(name);
        range(RangeRequest.newBuilder().setKey(key));
        // etcd checks the permissions of both branches, and no key has a negative version.
        TxnRequest never =
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder().setKey(key).setVersion(-1))
                        .addSuccess(
                                RequestOp.newBuilder()
                                        .setRequestPut(PutRequest.newBuilder().setKey(key)))
                        .build();
        client.call(Method.write("KV/Txn", TxnResponse.parser()), never, Deadline.forServer(limit));
    }

    public long revision() {
        return range(RangeRequest.newBuilder().setKey(NUL)).getHeader().getRevision();
    }

    /** etcd refuses a second compaction at the same revision. */
    public boolean canCompact(long revision) {
        try {
            range(RangeRequest.newBuilder().setKey(NUL).setRevision(revision - 1));
            return true;
        } catch (ClientException e) {
            return !e.text().contains("compacted");
        }
    }

    /** Reports every key in order, with its stored size in bytes. */
    public void sizes(ObjIntConsumer<String> each) {
        ByteString from = NUL;
        RangeResponse page;
        do {
            page =
                    range(
                            RangeRequest.newBuilder()
                                    .setKey(from)
                                    .setRangeEnd(NUL)
                                    .setLimit(PAGE_KEYS));
            for (KeyValue stored : page.getKvsList()) {
                each.accept(stored.getKey().toStringUtf8(), stored.getSerializedSize());
                from = stored.getKey().concat(NUL);
            }
        } while (page.getMore());
    }

    private RangeResponse range(RangeRequest.Builder request) {
        return client.call(
                Method.read("KV/Range", RangeResponse.parser()),
                request.setSerializable(true).build(),
                Deadline.forServer(limit));
    }

    @Override
    public void close() {
        client.close();
    }
}

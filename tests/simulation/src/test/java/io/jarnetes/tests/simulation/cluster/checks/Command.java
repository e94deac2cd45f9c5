package io.jarnetes.tests.simulation.cluster.checks;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RequestHeader;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command that clients propose, with a unique number above 0. */
public sealed interface Command {
    int id();

    record Put(int id, String key, String value) implements Command {}

    /** Puts two keys in one revision. */
    record Both(int id, String first, String second, String value) implements Command {}

    record Delete(int id, String key) implements Command {}

    record Cas(int id, String key, String expected, String value) implements Command {}

    /** Compacts everything below a revision. */
    record Compact(int id, long revision) implements Command {}

    /**
     * A request about users, roles, leases or alarms, or one of a user who may lack permission. It
     * changes no keys but {@link #LEASED_KEYS}.
     */
    record Admin(int id, InternalRaftRequest request) implements Command {
        /** Their numbers are below this one, and those of all other commands above it. */
        public static final int MOST = 1000;

        public static final List<String> LEASED_KEYS = List.of("leased0", "leased1");
    }

    /** The header of a request of root, whose login never gets too old. */
    static RequestHeader.Builder asRoot(int id) {
        return RequestHeader.newBuilder()
                .setID(id)
                .setUsername("root")
                .setAuthRevision(Long.MAX_VALUE);
    }

    /** The keys that it may change. */
    default List<String> keys() {
        return switch (this) {
            case Put put -> List.of(put.key);
            case Both both -> List.of(both.first, both.second);
            case Delete delete -> List.of(delete.key);
            case Cas cas -> List.of(cas.key);
            case Compact compact -> List.of();
            case Admin admin -> Admin.LEASED_KEYS;
        };
    }

    /** The data of the entry that a real member would propose. */
    default byte[] encode() {
        var request = InternalRaftRequest.newBuilder().setHeader(asRoot(id()));
        switch (this) {
            case Put put -> request.setPut(put(put.key, put.value).getRequestPut());
            case Both both ->
                    request.setTxn(
                            TxnRequest.newBuilder()
                                    .addSuccess(put(both.first, both.value))
                                    .addSuccess(put(both.second, both.value)));
            case Delete delete ->
                    request.setDeleteRange(
                            DeleteRangeRequest.newBuilder().setKey(copyFromUtf8(delete.key)));
            case Cas cas ->
                    request.setTxn(
                            TxnRequest.newBuilder()
                                    .addCompare(hasValue(cas.key, cas.expected))
                                    .addSuccess(put(cas.key, cas.value)));
            case Compact compact ->
                    request.setCompaction(
                            CompactionRequest.newBuilder().setRevision(compact.revision));
            case Admin admin -> request = admin.request.toBuilder();
        }
        return request.build().toByteArray();
    }

    private static RequestOp put(String key, String value) {
        var put = PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
        return RequestOp.newBuilder().setRequestPut(put).build();
    }

    private static Compare hasValue(String key, String value) {
        return Compare.newBuilder()
                .setKey(copyFromUtf8(key))
                .setTarget(Compare.CompareTarget.VALUE)
                .setValue(copyFromUtf8(value))
                .build();
    }

    /** The command in an entry; null for the first entry of a leader and for conf changes. */
    static @Nullable Command of(Entry entry) {
        if (entry.type() != EntryType.NORMAL || entry.data().length == 0) {
            return null;
        }
        try {
            return of(InternalRaftRequest.parseFrom(entry.data()));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError("no client has proposed " + entry, e);
        }
    }

    private static Command of(InternalRaftRequest request) {
        int id = (int) request.getHeader().getID();
        if (id < Admin.MOST) {
            return new Admin(id, request);
        }
        if (request.hasCompaction()) {
            return new Compact(id, request.getCompaction().getRevision());
        }
        if (request.hasDeleteRange()) {
            return new Delete(id, request.getDeleteRange().getKey().toStringUtf8());
        }
        TxnRequest txn = request.getTxn();
        PutRequest put = request.hasPut() ? request.getPut() : txn.getSuccess(0).getRequestPut();
        String key = put.getKey().toStringUtf8();
        String value = put.getValue().toStringUtf8();
        if (request.hasPut()) {
            return new Put(id, key, value);
        }
        return txn.getCompareCount() > 0
                ? new Cas(id, key, txn.getCompare(0).getValue().toStringUtf8(), value)
                : new Both(
                        id, key, txn.getSuccess(1).getRequestPut().getKey().toStringUtf8(), value);
    }
}

package io.jarnetes.etcd.storage.wal;

import java.lang.foreign.MemorySegment;
import java.util.List;

/**
 * What an entry's {@code InternalRaftRequest} means for the keys. Unlike the generated message, it
 * has keys and values as slices of the entry, so that a reader can keep only their places. The
 * field numbers are those of raft_internal.proto and rpc.proto.
 *
 * @param authRevision the revision of etcd's users and roles; 0 if the request names no user
 */
public record LoggedRequest(Op op, long authRevision) {
    private static final int DEEPEST_TXN = 128;

    /** A request, or a part of a transaction. */
    public sealed interface Op {}

    public record Put(
            MemorySegment key,
            MemorySegment value,
            long lease,
            boolean keepsValue,
            boolean keepsLease)
            implements Op {}

    public record Delete(MemorySegment key, MemorySegment end) implements Op {}

    public record Txn(List<Compare> compares, List<Op> success, List<Op> failure) implements Op {}

    public record Grant(long lease, long ttlSeconds) implements Op {}

    public record Revoke(long lease) implements Op {}

    public record Alarm(boolean raised, long member, boolean corrupt) implements Op {}

    /** The requests whose details don't matter. */
    public enum Other implements Op {
        HARMLESS,
        /** A read of a given revision, which fails its transaction if that isn't available. */
        PAST_READ,
        /** Turns authentication on or off. */
        AUTH_SWITCH,
        UNREADABLE
    }

    /** In the order of the protocol's numbers, like {@link Result}. */
    public enum Target {
        VERSION,
        CREATE,
        MOD,
        VALUE,
        LEASE
    }

    public enum Result {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL
    }

    public record Compare(
            MemorySegment key,
            MemorySegment end,
            Target target,
            Result result,
            long number,
            MemorySegment value) {}

    /** Never fails: bad bytes are {@link Other#UNREADABLE}. */
    public static LoggedRequest parse(MemorySegment entry) {
        try {
            Fields request = new Fields(entry.asByteBuffer());
            // A request of API v2 has its method in field 2, and other things in the next ones.
            Op op = request.has(2) ? Other.HARMLESS : request(request);
            return new LoggedRequest(op, request.message(100).number(3));
        } catch (Proto.MalformedException _) {
            return new LoggedRequest(Other.UNREADABLE, 0);
        }
    }

    private static Op request(Fields request) {
        if (request.has(8)) {
            return new Grant(request.message(8).number(2), request.message(8).number(1));
        }
        if (request.has(9)) {
            return new Revoke(request.message(9).number(1));
        }
        if (request.has(10)) {
            Fields alarm = request.message(10);
            return alarm.number(1) == 0 || alarm.number(3) == 0
                    ? Other.HARMLESS
                    : new Alarm(alarm.number(1) == 1, alarm.number(2), alarm.number(3) == 2);
        }
        return request.has(1000) || request.has(1011) ? Other.AUTH_SWITCH : op(request, 3, 0);
    }

    /**
     * @param range the number of the field for a range; those for put, delete and txn follow it
     */
    private static Op op(Fields op, int range, int depth) {
        if (op.has(range + 1)) {
            Fields put = op.message(range + 1);
            return new Put(
                    put.bytes(1),
                    put.bytes(2),
                    put.number(3),
                    put.number(5) != 0,
                    put.number(6) != 0);
        }
        if (op.has(range + 2)) {
            Fields delete = op.message(range + 2);
            return new Delete(delete.bytes(1), delete.bytes(2));
        }
        if (op.has(range + 3)) {
            return txn(op.message(range + 3), depth + 1);
        }
        return op.message(range).number(4) == 0 ? Other.HARMLESS : Other.PAST_READ;
    }

    private static Txn txn(Fields txn, int depth) {
        if (depth > DEEPEST_TXN) {
            throw new Proto.MalformedException("transactions are nested too deeply");
        }
        return new Txn(
                txn.messages(1).stream().map(LoggedRequest::compare).toList(),
                txn.messages(2).stream().map(op -> op(op, 1, depth)).toList(),
                txn.messages(3).stream().map(op -> op(op, 1, depth)).toList());
    }

    private static Compare compare(Fields compare) {
        return new Compare(
                compare.bytes(3),
                compare.bytes(64),
                constant(Target.values(), compare.number(2)),
                constant(Result.values(), compare.number(1)),
                compare.number(4 + (int) compare.number(2)),
                compare.bytes(7));
    }

    private static <T> T constant(T[] all, long number) {
        if (number < 0 || number >= all.length) {
            throw new Proto.MalformedException("an unknown kind of compare");
        }
        return all[(int) number];
    }
}

package io.jarnetes.etcd.client.grpc;

import io.jarnetes.etcd.proto.MetadataNames;
import io.jarnetes.etcd.rpc.Deadlines;
import io.jarnetes.etcd.rpc.HeaderTable;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.TimeUnit;

/**
 * The headers of one connection's calls. Blocks must be sent in the order in which they were made.
 */
final class RequestHeaders {
    /** A time-out has at most eight digits. */
    private static final long MAX_TIMEOUT = 99_999_999;

    private final HeaderTable table = new HeaderTable();
    private final Address member;

    RequestHeaders(Address member) {
        this.member = member;
    }

    /** The member has set the size of its table. */
    void tableSize(long bytes) {
        table.setSize(bytes);
    }

    byte[] of(Call<?, ?> call, long nanosLeft) {
        ByteArrayOutputStream block = table.block();
        table.repeated(block, ":method", "POST");
        table.repeated(block, ":scheme", member.secure() ? "https" : "http");
        table.repeated(block, ":authority", member.authority());
        table.repeated(block, ":path", "/".concat(call.method().getFullMethodName()));
        table.repeated(block, "content-type", "application/grpc");
        table.repeated(block, "te", "trailers");
        if (call.requiresLeader()) {
            table.repeated(block, MetadataNames.HAS_LEADER, "true");
        }
        if (nanosLeft != Deadlines.NEVER) {
            HeaderTable.once(block, "grpc-timeout", timeout(nanosLeft));
        }
        return block.toByteArray();
    }

    /** Rounds up, so that the member doesn't give up before we do. */
    private static String timeout(long nanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos) + 1;
        return millis <= MAX_TIMEOUT
                ? millis + "m"
                : Math.min(MAX_TIMEOUT, TimeUnit.NANOSECONDS.toSeconds(nanos) + 1) + "S";
    }
}

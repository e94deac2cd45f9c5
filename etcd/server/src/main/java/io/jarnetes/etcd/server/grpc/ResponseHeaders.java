package io.jarnetes.etcd.server.grpc;

import io.grpc.Status;
import io.jarnetes.etcd.rpc.wire.ContentType;
import io.jarnetes.etcd.rpc.wire.HeaderTable;
import io.jarnetes.etcd.rpc.wire.StatusText;
import java.io.ByteArrayOutputStream;
import java.util.Locale;
import java.util.Map;

/**
 * The headers and trailers of one connection's responses. Blocks must be sent in the order in which
 * they were made.
 *
 * <p>Only the content type and the status OK ever enter the client's table, in that order, so the
 * blocks of a successful call are constants of one or two bytes.
 */
final class ResponseHeaders {
    private static final int OK = 200;
    private static final int STATUS_200 = HeaderTable.INDEXED | 8;
    private static final int NEWEST_ENTRY = HeaderTable.INDEXED | HeaderTable.NEWEST;

    private static final byte[] USUAL_HEADERS = {(byte) STATUS_200, (byte) (NEWEST_ENTRY + 1)};
    private static final byte[] USUAL_TRAILERS = {(byte) NEWEST_ENTRY};

    private final HeaderTable table = new HeaderTable();

    /** The client has set the size of its table. */
    void tableSize(long bytes) {
        table.setSize(bytes);
    }

    byte[] headers() {
        return table.entries() == 2 ? USUAL_HEADERS : withHeaders(OK).toByteArray();
    }

    byte[] trailers(Status status) {
        return table.entries() == 2 && isPlainOk(status)
                ? USUAL_TRAILERS
                : withStatus(table.block(), status);
    }

    /** Headers and trailers in one block, for a call without any response. */
    byte[] trailersOnly(Status status) {
        return trailersOnly(OK, status);
    }

    byte[] trailersOnly(int httpStatus, Status status) {
        return withStatus(withHeaders(httpStatus), status);
    }

    /** The headers of a response that isn't gRPC. */
    byte[] http(int status, Map<String, String> headers) {
        ByteArrayOutputStream block = table.block();
        HeaderTable.once(block, ":status", Integer.toString(status));
        headers.forEach(
                (name, value) -> HeaderTable.once(block, name.toLowerCase(Locale.ROOT), value));
        return block.toByteArray();
    }

    private static boolean isPlainOk(Status status) {
        return status.isOk() && status.getDescription() == null;
    }

    private ByteArrayOutputStream withHeaders(int httpStatus) {
        ByteArrayOutputStream block = table.block();
        if (httpStatus == OK) {
            block.write(STATUS_200);
        } else {
            HeaderTable.once(block, ":status", Integer.toString(httpStatus));
        }
        table.repeated(block, "content-type", ContentType.GRPC);
        return block;
    }

    private byte[] withStatus(ByteArrayOutputStream block, Status status) {
        if (status.isOk()) {
            table.repeated(block, "grpc-status", "0");
        } else {
            HeaderTable.once(block, "grpc-status", Integer.toString(status.getCode().value()));
        }
        String description = status.getDescription();
        if (description != null) {
            HeaderTable.once(block, "grpc-message", StatusText.encode(description));
        }
        return block.toByteArray();
    }
}

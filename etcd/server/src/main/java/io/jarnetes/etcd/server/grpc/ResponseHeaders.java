package io.jarnetes.etcd.server.grpc;

import io.grpc.Status;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The headers and trailers of one connection's responses, in HPACK (RFC 7541). Blocks must be sent
 * in the order in which they were made.
 *
 * <p>Only the content type and the status OK ever enter the client's table, in that order, so the
 * blocks of a successful call are constants of one or two bytes.
 */
final class ResponseHeaders {
    private static final int OK = 200;

    // The first bytes of the representations.
    private static final int INDEXED = 0x80;
    private static final int ADDED_TO_TABLE = 0x40;
    private static final int NOT_ADDED = 0;
    private static final int EMPTY_TABLE = 0x20;

    private static final int STATUS_200 = INDEXED | 8;
    private static final int NEWEST_ENTRY = INDEXED | 62;

    /** A length takes seven bits of a byte, and the eighth says that more follow. */
    private static final int SEVEN_BITS = 0x7f;

    private static final int MORE = 0x80;

    private static final byte[] USUAL_HEADERS = {(byte) STATUS_200, (byte) (NEWEST_ENTRY + 1)};
    private static final byte[] USUAL_TRAILERS = {(byte) NEWEST_ENTRY};

    private int entries;
    private boolean withoutTable;
    private boolean mustEmptyTable;

    /** The client has set the size of its table. If that is less than usual, it isn't used. */
    void tableSize(long bytes) {
        if (bytes < Http2CodecUtil.DEFAULT_HEADER_TABLE_SIZE && !withoutTable) {
            withoutTable = true;
            mustEmptyTable = true;
            entries = 0;
        }
    }

    byte[] headers() {
        return entries == 2 ? USUAL_HEADERS : withHeaders(OK).toByteArray();
    }

    byte[] trailers(Status status) {
        return entries == 2 && isPlainOk(status) ? USUAL_TRAILERS : withStatus(block(), status);
    }

    /** Headers and trailers in one block, for a call without any response. */
    byte[] trailersOnly(Status status) {
        return trailersOnly(OK, status);
    }

    byte[] trailersOnly(int httpStatus, Status status) {
        return withStatus(withHeaders(httpStatus), status);
    }

    private static boolean isPlainOk(Status status) {
        return status.isOk() && status.getDescription() == null;
    }

    private ByteArrayOutputStream block() {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        if (mustEmptyTable) {
            mustEmptyTable = false;
            block.write(EMPTY_TABLE);
        }
        return block;
    }

    private ByteArrayOutputStream withHeaders(int httpStatus) {
        ByteArrayOutputStream block = block();
        if (httpStatus == OK) {
            block.write(STATUS_200);
        } else {
            literal(block, NOT_ADDED, ":status", Integer.toString(httpStatus));
        }
        entry(block, 0, "content-type", "application/grpc");
        return block;
    }

    private byte[] withStatus(ByteArrayOutputStream block, Status status) {
        if (status.isOk()) {
            entry(block, 1, "grpc-status", "0");
        } else {
            literal(block, NOT_ADDED, "grpc-status", Integer.toString(status.getCode().value()));
        }
        String description = status.getDescription();
        if (description != null) {
            literal(block, NOT_ADDED, "grpc-message", percentEncoded(description));
        }
        return block.toByteArray();
    }

    /**
     * @param position how many entries come into the table before this one
     */
    private void entry(ByteArrayOutputStream block, int position, String name, String value) {
        if (withoutTable) {
            literal(block, NOT_ADDED, name, value);
        } else if (position < entries) {
            block.write(NEWEST_ENTRY + entries - 1 - position);
        } else {
            literal(block, ADDED_TO_TABLE, name, value);
            entries++;
        }
    }

    private static void literal(ByteArrayOutputStream block, int kind, String name, String value) {
        block.write(kind);
        string(block, name);
        string(block, value);
    }

    private static void string(ByteArrayOutputStream block, String text) {
        int length = text.length();
        if (length >= SEVEN_BITS) {
            block.write(SEVEN_BITS);
            for (length -= SEVEN_BITS; length > SEVEN_BITS; length >>= 7) {
                block.write(MORE | (length & SEVEN_BITS));
            }
        }
        block.write(length);
        block.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String percentEncoded(String text) {
        StringBuilder encoded = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            if (b >= ' ' && b <= '~' && b != '%') {
                encoded.append((char) b);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
            }
        }
        return encoded.toString();
    }
}

package io.jarnetes.etcd.extras.v2http;

import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** A request's body. Keeps no more than Go reads of a form. */
final class Body {
    private static final int MAX_BYTES = 10 << 20;

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream(0);
    private boolean tooLong;

    void add(ByteBuf part) {
        int room = Math.min(part.readableBytes(), MAX_BYTES - kept.size());
        tooLong |= room < part.readableBytes();
        byte[] bytes = new byte[room];
        part.readBytes(bytes);
        kept.writeBytes(bytes);
    }

    /** The array may be twice as large as its content. */
    long heldBytes() {
        return 2L * kept.size();
    }

    boolean isTooLong() {
        return tooLong;
    }

    String text() {
        return kept.toString(StandardCharsets.UTF_8);
    }

    byte[] bytes() {
        return kept.toByteArray();
    }
}

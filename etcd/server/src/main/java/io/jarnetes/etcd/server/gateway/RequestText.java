package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import io.jarnetes.etcd.server.budget.BufferSize;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.text.BadJsonException;
import io.jarnetes.text.JsonScanner;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a stream of requests. Each one is parsed only when the service asks for it. Like in
 * upstream, the first invalid request ends the stream without an error.
 */
final class RequestText implements GatewayCall.Requests {
    /**
     * An unfinished request is scanned again after each piece; this limits that work, in multiples
     * of the largest request.
     */
    private static final int MAX_SCANS = 64;

    private static final byte[] NOTHING = {};

    private final Descriptor type;
    private final boolean many;
    private final int maxBytes;
    private final BufferSize size;
    private ByteArrayOutputStream arrived = new ByteArrayOutputStream();
    private byte[] text = NOTHING;
    private int at;
    private long scanned;
    private boolean starved = true;
    private boolean complete;
    private boolean ended;

    /**
     * @param maxBytes the largest size of an unfinished request
     */
    RequestText(Gateway.Method method, int maxBytes, Share share) {
        this.type = method.input();
        this.many = method.streamsRequests();
        this.maxBytes = maxBytes;
        this.size = new BufferSize(share);
    }

    /** Takes the whole text at once. */
    void set(byte[] all) {
        text = all;
        starved = false;
        complete = true;
    }

    /**
     * @param last whether this part ends a message of a WebSocket, which counts as a line
     */
    void add(byte[] part, boolean last) {
        if (ended) {
            return;
        }
        arrived.writeBytes(part);
        if (last) {
            arrived.write('\n');
            starved = false;
        } else if (arrived.size() > maxBytes) {
            ended = true;
        }
        size.set(text.length + 2L * arrived.size());
    }

    /** Whether there may be requests that the service hasn't taken. */
    boolean hasUnread() {
        return !starved && !ended && (at < text.length || arrived.size() > 0);
    }

    @Override
    public boolean isEnded() {
        return ended || (complete && !hasUnread());
    }

    @Override
    public @Nullable DynamicMessage next() {
        if (!hasUnread()) {
            return null;
        }
        joinArrived();
        at = JsonScanner.skipSpace(text, at);
        try {
            return at == text.length ? null : parse();
        } catch (BadJsonException e) {
            starved = true;
            scanned += text.length - at;
            ended =
                    !e.isIncomplete()
                            || text.length - at >= maxBytes
                            || scanned > (long) MAX_SCANS * maxBytes;
            return null;
        }
    }

    private void joinArrived() {
        if (arrived.size() > 0) {
            int left = text.length - at;
            text =
                    ByteBuffer.allocate(left + arrived.size())
                            .put(text, at, left)
                            .put(arrived.toByteArray())
                            .array();
            at = 0;
            arrived = new ByteArrayOutputStream();
            size.set(text.length);
        }
    }

    private DynamicMessage parse() throws BadJsonException {
        int end = JsonScanner.end(text, at);
        DynamicMessage request = JsonRequests.parse(type, text, at);
        at = JsonScanner.skipSpace(text, end);
        scanned = 0;
        ended = !many;
        return request;
    }
}

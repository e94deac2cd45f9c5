package io.jarnetes.net.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decodes one request of HTTP/1.1 at a time, and charges its connection for the bytes that wait.
 * The socket is read a little further, because only that shows when the client of a stream has
 * left. All methods run on the event loop.
 */
public final class RequestDecoder extends HttpRequestDecoder {
    private static final int MAX_FIELDS = 10_000;
    private static final int MAX_CHUNK_BYTES = 64 * 1024;
    private static final int READ_AHEAD_BYTES = 16 * 1024;

    /** The objects of one header, without its text. */
    private static final int FIELD_BYTES = 160;

    private final ClientConnection connection;
    private @Nullable ChannelHandlerContext attached;
    private boolean complete;
    private boolean paused;
    private long charged;

    // Of the head or the trailers that are being decoded.
    private int fields;
    private long textBytes;

    /** Netty keeps a buffer of the longest line's size until the connection ends. */
    private long longestBytes;

    public RequestDecoder(ClientConnection connection, int maxHeadBytes) {
        super(
                new HttpDecoderConfig()
                        .setMaxInitialLineLength(maxHeadBytes)
                        .setMaxHeaderSize(maxHeadBytes)
                        .setMaxChunkSize(MAX_CHUNK_BYTES));
        this.connection = connection;
    }

    /** About how much memory a head takes while it is served, with the copies of its text. */
    public static long weight(HttpRequest head) {
        long bytes = 4L * head.uri().length();
        for (var all = head.headers().iteratorCharSequence(); all.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> field = all.next();
            bytes += FIELD_BYTES + 3L * (field.getKey().length() + field.getValue().length());
        }
        return bytes;
    }

    /** Whether the body has an encoding other than chunks, so that its end can't be found. */
    public static boolean hasUnknownEncoding(HttpRequest head) {
        List<String> codings = head.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        return !codings.isEmpty() && !String.join(",", codings).equalsIgnoreCase("chunked");
    }

    /** Delivers no more of the body until {@link #resume}. */
    public void pause() {
        paused = true;
    }

    public void resume() {
        paused = false;
        decodeWaiting();
    }

    /** Goes on to the next request, after the current one has been delivered completely. */
    public void next() {
        complete = false;
        resume();
    }

    private void decodeWaiting() {
        ChannelHandlerContext context = attached;
        if (context == null || actualReadableBytes() == 0) {
            return;
        }
        // In a task of its own, because the caller may be handling a message of this decoder.
        context.executor()
                .execute(() -> {
                    if (!context.isRemoved()) {
                        channelRead(context, Unpooled.EMPTY_BUFFER);
                    }
                });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        attached = context;
        try {
            super.channelRead(context, bytes);
        } catch (Exception e) {
            context.fireExceptionCaught(e);
        }
        boolean full = (complete || paused) && actualReadableBytes() > READ_AHEAD_BYTES;
        context.channel().config().setAutoRead(!full);
        long more =
                internalBuffer().capacity()
                        + textBytes
                        + (long) fields * FIELD_BYTES
                        + 2 * longestBytes
                        - charged;
        charged += more;
        connection.charge(more);
    }

    /** Unlike Netty's, it doesn't ask for more bytes after a read that gave no message. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        discardSomeReadBytes();
        context.fireChannelReadComplete();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
            throws Exception {
        if (complete || paused || connection.dropped()) {
            return;
        }
        int from = in.readerIndex();
        super.decode(context, in, out);
        textBytes += in.readerIndex() - from;
        if (!out.isEmpty()) {
            int body =
                    out.getLast() instanceof HttpContent part ? part.content().readableBytes() : 0;
            longestBytes = Math.max(longestBytes, textBytes - body);
            textBytes = 0;
            fields = 0;
            complete = out.getLast() instanceof LastHttpContent;
        }
    }

    @Override
    protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        // The client is gone, so nothing that is left will be served.
    }

    @Override
    protected AsciiString splitHeaderName(byte[] line, int start, int length) {
        if (++fields > MAX_FIELDS) {
            throw new TooLongHttpHeaderException("more than " + MAX_FIELDS + " headers");
        }
        return super.splitHeaderName(line, start, length);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) throws Exception {
        super.handlerRemoved0(context);
        if (context.channel().isActive()) {
            context.channel().config().setAutoRead(true);
        }
    }
}

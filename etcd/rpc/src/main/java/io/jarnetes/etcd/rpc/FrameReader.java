package io.jarnetes.etcd.rpc;

import io.jarnetes.etcd.rpc.wire.HeaderSink;
import io.jarnetes.etcd.rpc.wire.Http2;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameReader;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Arrays;

/** Cuts the bytes of a connection into frames, with Netty's parser. */
public final class FrameReader {

    private static final byte[] NO_BYTES = {};

    private final Http2FrameReader parser;
    private final Listener listener;

    /** The beginning of a frame whose end hasn't arrived. */
    private byte[] partial = NO_BYTES;

    /** What the parser has collected of a block of headers whose end hasn't arrived. */
    private int headerBytes;

    private boolean stopped;

    /** Gets the frames. Their headers are in the {@link HeaderSink}. */
    public abstract static class Listener extends Http2FrameAdapter {
        /**
         * @param last whether the stream ends with these headers
         */
        protected abstract void onHeaders(int stream, boolean last) throws Http2Exception;

        /** The other side has broken the protocol in a way that ends one stream. */
        protected abstract void onStreamError(int stream, Http2Error error);

        @Override
        public final void onHeadersRead(
                ChannelHandlerContext ctx,
                int stream,
                Http2Headers headers,
                int padding,
                boolean last)
                throws Http2Exception {
            onHeaders(stream, last);
        }

        @Override
        public final void onHeadersRead(
                ChannelHandlerContext ctx,
                int stream,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean last)
                throws Http2Exception {
            onHeaders(stream, last);
        }
    }

    public FrameReader(HeaderSink sink, Listener listener) {
        Http2Headers forwarding =
                new DefaultHttp2Headers(false) {
                    @Override
                    public Http2Headers add(CharSequence name, CharSequence value) {
                        sink.add(name, value);
                        return this;
                    }
                };
        this.parser =
                new DefaultHttp2FrameReader(
                        new DefaultHttp2HeadersDecoder(false, Http2.MAX_HEADER_BYTES) {
                            @Override
                            protected Http2Headers newHeaders() {
                                sink.clear();
                                return forwarding;
                            }
                        });
        this.listener = listener;
    }

    /**
     * Reads all complete frames, and releases the buffer. The bytes are copied to the heap first,
     * where small reads are much cheaper.
     *
     * @throws Http2Exception if the connection must end; later bytes are ignored
     */
    public void read(ChannelHandlerContext ctx, ByteBuf arrived) throws Http2Exception {
        byte[] bytes = Arrays.copyOf(partial, partial.length + arrived.readableBytes());
        arrived.readBytes(bytes, partial.length, arrived.readableBytes());
        arrived.release();
        ByteBuf in = Unpooled.wrappedBuffer(bytes);
        int end = stopped ? bytes.length : endOfFrames(in);
        partial = end == bytes.length ? NO_BYTES : Arrays.copyOfRange(bytes, end, bytes.length);
        in.writerIndex(end);
        while (!stopped && in.isReadable()) {
            try {
                parser.readFrame(ctx, in, listener);
                return;
            } catch (Http2Exception.StreamException e) {
                listener.onStreamError(e.streamId(), e.error());
            } catch (Http2Exception e) {
                stopped = true;
                throw e;
            }
        }
    }

    /** Finds where the last complete frame ends, and counts unfinished headers on the way. */
    private int endOfFrames(ByteBuf in) {
        int at = 0;
        while (at + Http2.FRAME_HEADER_BYTES <= in.writerIndex()) {
            int length = in.getUnsignedMedium(at);
            if (length > Http2.MAX_PAYLOAD_BYTES) {
                // The parser ends the connection here.
                return in.writerIndex();
            }
            int end = at + Http2.FRAME_HEADER_BYTES + length;
            if (end > in.writerIndex()) {
                break;
            }
            int type = in.getByte(at + 3);
            if (type == Http2.HEADERS || type == Http2.CONTINUATION) {
                headerBytes =
                        (in.getByte(at + 4) & Http2.END_HEADERS) != 0 ? 0 : headerBytes + length;
            }
            at = end;
        }
        return at;
    }

    /** The memory of what has arrived but isn't complete. */
    public int heldBytes() {
        return partial.length + headerBytes;
    }

    public void close() {
        stopped = true;
        parser.close();
    }
}

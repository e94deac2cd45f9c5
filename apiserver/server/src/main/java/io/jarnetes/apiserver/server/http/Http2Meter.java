package io.jarnetes.apiserver.server.http;

import io.jarnetes.net.server.ClientConnection;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.ByteBuffer;

/**
 * Charges a connection of HTTP/2 for what Netty's codec buffers outside of any request: an
 * unfinished block of headers, and frames without flow control that the client doesn't read. It
 * stands before the codec, and looks only at the heads of frames.
 */
final class Http2Meter extends ChannelInboundHandlerAdapter {

    private static final int PREFACE_BYTES = 24;

    /** Responses fill a connection's buffer up to here, and the backlog counts those. */
    private static final int USUAL_UNSENT_BYTES = 512 * 1024;

    /** A waiting frame of a few bytes takes this many times its size. */
    private static final int UNSENT_FACTOR = 4;

    private final ClientConnection connection;
    private final ByteBuffer head = ByteBuffer.allocate(Http2CodecUtil.FRAME_HEADER_LENGTH);
    private int toSkip = PREFACE_BYTES;
    private long blockBytes;
    private boolean blockEnds;
    private long charged;

    Http2Meter(ClientConnection connection) {
        this.connection = connection;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (connection.dropped()) {
            bytes.release();
            return;
        }
        scan(bytes);
        context.fireChannelRead(bytes);
        charge(context.channel());
    }

    private void scan(ByteBuf bytes) {
        for (int at = bytes.readerIndex(); at < bytes.writerIndex(); ) {
            if (toSkip > 0) {
                int skipped = Math.min(toSkip, bytes.writerIndex() - at);
                at += skipped;
                toSkip -= skipped;
            } else if (!head.put(bytes.getByte(at++)).hasRemaining()) {
                beginFrame();
            }
            if (toSkip == 0 && blockEnds) {
                blockBytes = 0;
            }
        }
    }

    /** RFC 9113, section 4.1: three bytes of length, the type, the flags. */
    private void beginFrame() {
        toSkip = head.getInt(0) >>> 8;
        if (head.get(3) == Http2FrameTypes.HEADERS || head.get(3) == Http2FrameTypes.CONTINUATION) {
            // The codec refuses a longer frame without buffering it.
            blockBytes += Math.min(toSkip, Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE);
            blockEnds = (head.get(4) & Http2Flags.END_HEADERS) != 0;
        }
        head.clear();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            charge(context.channel());
        }
        context.fireChannelWritabilityChanged();
    }

    private void charge(Channel channel) {
        if (channel.isActive()) {
            long unsent =
                    channel.bytesBeforeWritable()
                            - (connection.authenticated() ? USUAL_UNSENT_BYTES : 0);
            long more = 2 * blockBytes + UNSENT_FACTOR * Math.max(unsent, 0) - charged;
            charged += more;
            connection.charge(more);
        }
    }
}

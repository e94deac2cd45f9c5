package io.jarnetes.etcd.server.peer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpServerCodec;

/**
 * Writes the chunks of a response that never ends, each as one buffer. Netty's encoder makes three
 * buffers and three writes of a chunk, which costs as much as the system call.
 */
final class Chunks {
    private static final int BUFFER_BYTES = 8 * 1024;
    private static final int CRLF = '\r' << 8 | '\n';
    private static final int MAX_SIZE_DIGITS = 8;
    private static final int CONTENT_AT = MAX_SIZE_DIGITS + 2;

    /** What is written here goes to the handlers after the codec. */
    private final ChannelHandlerContext codec;

    /**
     * @param channel one on which the headers of a chunked response were sent
     */
    Chunks(Channel channel) {
        codec = channel.pipeline().context(HttpServerCodec.class);
    }

    /** An empty buffer, with room in front for the chunk's size. */
    ByteBuf begin() {
        return codec.alloc().buffer(BUFFER_BYTES).setIndex(CONTENT_AT, CONTENT_AT);
    }

    /** Sends a buffer from {@link #begin}, which must not be empty any more. */
    ChannelFuture send(ByteBuf chunk) {
        int at = MAX_SIZE_DIGITS;
        chunk.setShort(at, CRLF);
        for (int size = chunk.readableBytes(); size > 0; size /= 16) {
            chunk.setByte(--at, Character.forDigit(size % 16, 16));
        }
        return codec.writeAndFlush(chunk.writeShort(CRLF).readerIndex(at));
    }
}

package io.jarnetes.apiserver.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;

/**
 * Tells by a connection's first byte whether the client speaks TLS or plain HTTP, for {@code
 * --permit-plain-loopback}. Requests without TLS are authenticated and authorized like all others.
 */
final class PlainLoopback extends ByteToMessageDecoder {

    private static final byte TLS_HANDSHAKE = 22;

    private final Runnable secure;
    private final Runnable plain;

    /** One of the two is run, to add the handlers that come after this one. */
    PlainLoopback(Runnable secure, Runnable plain) {
        this.secure = secure;
        this.plain = plain;
    }

    /** A token must never cross a network unencrypted. */
    static boolean allows(SocketAddress client) {
        return client instanceof InetSocketAddress inet && inet.getAddress().isLoopbackAddress();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        (in.getByte(in.readerIndex()) == TLS_HANDSHAKE ? secure : plain).run();
        context.pipeline().remove(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}

package io.jarnetes.etcd.server.grpc;

import static io.jarnetes.etcd.rpc.wire.Http2.PREFACE;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides by the first bytes of a connection, after TLS if there is any, whether it speaks HTTP/2,
 * which goes to gRPC, or HTTP/1.1. It then removes itself, which passes on the bytes it has read.
 */
final class ProtocolSniffer extends ByteToMessageDecoder {
    /** A connection that hasn't shown its protocol by then is closed, like in Go's gRPC. */
    private static final long TIMEOUT_SECONDS = 120;

    private final ServerContext server;
    private final @Nullable Supplier<List<ChannelHandler>> http;
    private @Nullable Future<?> timer;

    ProtocolSniffer(ServerContext server, @Nullable Supplier<List<ChannelHandler>> http) {
        this.server = server;
        this.http = http;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        timer = ctx.executor().schedule(() -> ctx.close(), TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Also called when the connection is closed. */
    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        int length = Math.min(in.readableBytes(), PREFACE.length());
        String first = in.toString(in.readerIndex(), length, StandardCharsets.ISO_8859_1);
        if (first.equals(PREFACE)) {
            in.skipBytes(length);
            ctx.pipeline().addLast(new GrpcConnection(ctx.channel(), server));
            ctx.pipeline().remove(this);
        } else if (!PREFACE.startsWith(first)) {
            serveHttp(ctx, in);
        }
    }

    private void serveHttp(ChannelHandlerContext ctx, ByteBuf in) {
        if (http == null) {
            in.skipBytes(in.readableBytes());
            ctx.close();
            return;
        }
        for (ChannelHandler handler : http.get()) {
            ctx.pipeline().addLast(handler);
        }
        ctx.pipeline().remove(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        server.logClosed(cause);
        ctx.close();
    }
}

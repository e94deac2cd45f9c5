package io.jarnetes.etcd.server.grpc;

import static io.jarnetes.etcd.rpc.wire.Http2.PREFACE;

import io.jarnetes.etcd.server.budget.ConnectionShare;
import io.jarnetes.etcd.server.exchange.HttpService;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides by the first bytes of a connection, after TLS if there is any, whether it speaks HTTP/2,
 * which goes to gRPC, or HTTP/1.1. It then removes itself, which passes on the bytes it has read.
 */
final class ProtocolSniffer extends ByteToMessageDecoder {
    /** A connection that hasn't shown its protocol by then is closed, like in Go's gRPC. */
    private static final long TIMEOUT_SECONDS = 120;

    private final ServerContext server;
    private final ConnectionShare memory;
    private @Nullable Future<?> timer;

    ProtocolSniffer(ServerContext server, ConnectionShare memory) {
        this.server = server;
        this.memory = memory;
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
            ctx.pipeline().addLast(new GrpcConnection(ctx.channel(), server, memory));
            ctx.pipeline().remove(this);
        } else if (!PREFACE.startsWith(first)) {
            serveHttp(ctx, in);
        }
    }

    private void serveHttp(ChannelHandlerContext ctx, ByteBuf in) {
        HttpService http = server.http();
        if (http == null) {
            in.skipBytes(in.readableBytes());
            ctx.close();
            return;
        }
        for (ChannelHandler handler : http.handlers(memory)) {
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

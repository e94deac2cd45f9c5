package io.jarnetes.kubeclient.http;

import io.jarnetes.net.dial.ProxyHandshake;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes a proxy, and then leaves the connection to the handlers for the server. */
final class ProxyTunnel extends SimpleChannelInboundHandler<ByteBuf> {
    private final ProxyHandshake handshake;
    private final Duration limit;
    private final Runnable passed;
    private final Consumer<Throwable> failed;
    private @Nullable Future<?> timer;

    ProxyTunnel(
            ProxyHandshake handshake, Duration limit, Runnable passed, Consumer<Throwable> failed) {
        this.handshake = handshake;
        this.limit = limit;
        this.passed = passed;
        this.failed = failed;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        Runnable giveUp =
                () -> exceptionCaught(context, new IOException("the proxy didn't respond in time"));
        timer = context.executor().schedule(giveUp, limit.toNanos(), TimeUnit.NANOSECONDS);
        send(context, handshake.greeting());
    }

    /** No byte of the server is lost here, because in TLS and HTTP the client speaks first. */
    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) throws IOException {
        while (bytes.isReadable() && !handshake.isDone()) {
            send(context, handshake.receive(bytes.readUnsignedByte()));
        }
        if (handshake.isDone()) {
            context.pipeline().remove(this);
            passed.run();
        }
    }

    private static void send(ChannelHandlerContext context, byte[] bytes) {
        if (bytes.length > 0) {
            context.writeAndFlush(Unpooled.wrappedBuffer(bytes));
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        failed.accept(cause);
        context.close();
    }
}

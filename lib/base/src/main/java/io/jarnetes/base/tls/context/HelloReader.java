package io.jarnetes.base.tls.context;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslClientHelloHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.concurrent.Future;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a client's first message, then replaces itself with the TLS handler that fits. Failures
 * until then are reported to the following handlers as a TLS handler would report them.
 */
public final class HelloReader extends SslClientHelloHandler<SslContext> {

    private static final long TIMEOUT_MILLIS = 10_000;

    private final ServerContext contexts;
    private @Nullable ScheduledFuture<?> timeout;
    private boolean over;

    public HelloReader(ServerContext contexts) {
        this.contexts = contexts;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        timeout =
                context.executor()
                        .schedule(
                                () ->
                                        fail(
                                                context,
                                                new SslHandshakeTimeoutException(
                                                        "no TLS handshake within "
                                                                + TIMEOUT_MILLIS
                                                                + " ms")),
                                TIMEOUT_MILLIS,
                                TimeUnit.MILLISECONDS);
    }

    @Override
    protected Future<SslContext> lookup(ChannelHandlerContext context, @Nullable ByteBuf hello) {
        // Without a ClientHello this isn't TLS, and either engine reports that.
        SslContext found = hello == null ? contexts.fast() : contexts.contextFor(hello);
        return context.executor().newSucceededFuture(found);
    }

    @Override
    protected void onLookupComplete(ChannelHandlerContext context, Future<SslContext> found) {
        finish();
        SslHandler handler = found.getNow().newHandler(context.alloc());
        context.pipeline().replace(this, null, handler);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        fail(context, new ClosedChannelException());
        super.channelInactive(context);
    }

    private void fail(ChannelHandlerContext context, Exception why) {
        if (!over) {
            finish();
            context.fireUserEventTriggered(new SslHandshakeCompletionEvent(why));
            context.close();
        }
    }

    private void finish() {
        over = true;
        if (timeout != null) {
            timeout.cancel(false);
        }
    }
}

package io.jarnetes.net.server;

import io.jarnetes.base.log.Log;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gives the requests of one connection to the handler, one after the other. The connection is read
 * all the time, because only that shows when the client of a stream has left.
 */
final class RequestQueue extends SimpleChannelInboundHandler<FullHttpRequest> {
    /** How many requests a client may send without waiting for their responses. */
    private static final int MAX_PIPELINED = 8;

    /** The time for the next request to arrive as a whole. */
    private static final int IDLE_SECONDS = 90;

    private final Executor executor;
    private final WebServer.Handler handler;
    private final Log log;

    // Used only on the event loop. The first of the requests is being served.
    private final Deque<Runnable> requests = new ArrayDeque<>();
    private @Nullable Future<?> idleTimer;

    RequestQueue(Executor executor, WebServer.Handler handler, Log log) {
        this.executor = executor;
        this.handler = handler;
        this.log = log;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        next(context.channel());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
        Channel channel = context.channel();
        if (requests.size() == MAX_PIPELINED) {
            channel.close();
            return;
        }
        stopTimer();
        WebRequest request =
                new WebRequest(
                        message.method().name(),
                        message.uri(),
                        message.headers().entries(),
                        ByteBufUtil.getBytes(message.content()));
        boolean valid = message.decoderResult().isSuccess() && hasValidPath(request);
        ChannelResponse response =
                new ChannelResponse(
                        channel, message.protocolVersion(), () -> finished(channel, valid));
        requests.add(() -> serve(valid ? handler : RequestQueue::refuse, request, response));
        if (requests.size() == 1) {
            next(channel);
        }
    }

    private static boolean hasValidPath(WebRequest request) {
        try {
            return !request.path().isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static void refuse(WebRequest request, ResponseWriter response) {
        response.sendText(400, ResponseWriter.PLAIN_TEXT, "400 Bad Request");
    }

    private void serve(WebServer.Handler chosen, WebRequest request, ChannelResponse response) {
        try {
            chosen.handle(request, response);
        } catch (ResponseClosedException e) {
            log.debug("a response was cut off", "error", e.getMessage());
        } catch (IOException | RuntimeException e) {
            log.error("a request has failed", "path", request.path(), "error", e.toString());
        } finally {
            response.closeUnlessEnded();
        }
    }

    private void finished(Channel channel, boolean keep) {
        if (keep) {
            requests.remove();
            next(channel);
        } else {
            channel.close();
        }
    }

    private void next(Channel channel) {
        if (!channel.isActive()) {
            return;
        }
        try {
            if (requests.isEmpty()) {
                idleTimer =
                        channel.eventLoop()
                                .schedule(
                                        () -> {
                                            channel.close();
                                        },
                                        IDLE_SECONDS,
                                        TimeUnit.SECONDS);
            } else {
                executor.execute(requests.element());
            }
        } catch (RejectedExecutionException e) {
            channel.close();
        }
    }

    private void stopTimer() {
        if (idleTimer != null) {
            idleTimer.cancel(false);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stopTimer();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // The message is left out, because Netty may quote what the client has sent.
        log.debug("a connection has failed", "error", cause.getClass().getSimpleName());
        context.close();
    }
}

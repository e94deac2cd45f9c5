package io.jarnetes.apiserver.server.http;

import io.jarnetes.net.server.ClientConnection;
import io.jarnetes.net.server.RequestDecoder;
import io.jarnetes.net.server.ResponseClosedException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Passes a request to the application as soon as its head has arrived. There is one handler for
 * each HTTP/1.1 connection and each HTTP/2 stream. It runs on the event loop. The next request of
 * an HTTP/1.1 connection is decoded only when the response to the last one has left.
 */
final class ExchangeHandler extends ChannelInboundHandlerAdapter {

    /** An estimate for a request's thread and objects, without its head and body. */
    private static final int REQUEST_BYTES = 16 * 1024;

    /** How much of an unwanted body is thrown away before the connection is closed. */
    private static final int MAX_DRAINED_BYTES = 64 * 1024 * 1024;

    /**
     * A connection that has to end stays open until its client has been silent for this long.
     * Otherwise a client that is still writing would get a reset instead of the response.
     */
    private static final long LINGER_MILLIS = 1_000;

    private static final int MAX_LINGERS = 30;

    private final ConnectionInfo connection;
    private final Protocols.Server server;
    private final RequestExecutor executor;
    private final Inflow inflow;

    private @Nullable ServerExchange current;
    private @Nullable Charge charge;
    private boolean answered;
    private boolean refused;
    private boolean hasRead;

    ExchangeHandler(
            ConnectionInfo connection,
            Protocols.Server server,
            RequestExecutor executor,
            Inflow inflow) {
        this.connection = connection;
        this.server = server;
        this.executor = executor;
        this.inflow = inflow;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            if (message instanceof HttpObject part && !refused) {
                receive(context, part);
            } else if (message instanceof WebSocketFrame frame) {
                WebSockets.receive(context.channel(), frame);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void receive(ChannelHandlerContext context, HttpObject part) {
        Malformed malformed = Malformed.find(part, inflow instanceof Inflow.Http1);
        if (malformed != null) {
            refuse(context, malformed);
            return;
        }
        if (part instanceof HttpRequest head) {
            begin(context, head);
        }
        ServerExchange exchange = current;
        if (part instanceof HttpContent content && exchange != null) {
            exchange.body().add(content.content(), part instanceof LastHttpContent);
            if (exchange.body().received() > MAX_DRAINED_BYTES) {
                context.close();
            } else if (answered && exchange.body().complete()) {
                finish(context, exchange);
            }
        }
    }

    private void refuse(ChannelHandlerContext context, Malformed malformed) {
        refused = true;
        if (current == null || current.takeOver()) {
            context.writeAndFlush(malformed.response());
        }
        if (inflow instanceof Inflow.Http1) {
            linger(context, MAX_LINGERS);
        } else {
            context.close();
        }
    }

    private void linger(ChannelHandlerContext context, int times) {
        hasRead = false;
        Runnable look =
                () -> {
                    if (hasRead && times > 1) {
                        linger(context, times - 1);
                    } else {
                        context.close();
                    }
                };
        Future<?> timer = context.executor().schedule(look, LINGER_MILLIS, TimeUnit.MILLISECONDS);
        context.channel().closeFuture().addListener(_ -> timer.cancel(false));
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        hasRead = true;
        context.fireChannelReadComplete();
    }

    private void begin(ChannelHandlerContext context, HttpRequest head) {
        ClientConnection client = connection.client();
        RequestBody body = new RequestBody(context.channel(), client, inflow, head);
        ServerExchange exchange =
                new ServerExchange(
                        context.channel(),
                        connection,
                        head,
                        body,
                        server.memory(),
                        () -> sent(context));
        Charge taken =
                new Charge(
                        client,
                        REQUEST_BYTES
                                + RequestDecoder.weight(head)
                                + RequestTarget.weight(head.uri()));
        if (client.dropped()) {
            return;
        }
        current = exchange;
        charge = taken;
        answered = false;
        server.inFlight().add(exchange);
        client.handlerStarted();
        try {
            executor.execute(head, () -> serve(exchange, taken));
        } catch (RejectedExecutionException e) {
            server.inFlight().remove(exchange);
            client.cut();
        }
    }

    /** Runs on the request's thread. */
    private void serve(ServerExchange exchange, Charge taken) {
        try {
            if (!exchange.closed()) {
                server.application().serve(exchange);
            }
        } catch (ResponseClosedException gone) {
            exchange.abort();
        } finally {
            exchange.releaseMemory();
            taken.release();
            connection.client().handlerEnded();
            server.inFlight().remove(exchange);
        }
    }

    /** The whole response has left. */
    private void sent(ChannelHandlerContext context) {
        ServerExchange exchange = current;
        if (exchange == null) {
            return;
        }
        answered = true;
        exchange.body().discard();
        if (exchange.body().complete()) {
            finish(context, exchange);
        } else if (exchange.endsConnection()) {
            linger(context, MAX_LINGERS);
        }
    }

    private void finish(ChannelHandlerContext context, ServerExchange exchange) {
        forget();
        if (exchange.endsConnection()) {
            context.close();
        } else {
            inflow.finish();
        }
    }

    private void forget() {
        if (charge != null) {
            charge.release();
        }
        charge = null;
        current = null;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        ServerExchange exchange = current;
        if (exchange != null) {
            forget();
            exchange.stop();
            exchange.body().discard();
        }
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // A reset or a broken TLS record: the client is gone, and no response can reach it.
        context.close();
    }

    /** A request counts until both its thread and its channel are done with it. */
    private static final class Charge {
        private final ClientConnection client;
        private final long bytes;
        private final AtomicInteger users = new AtomicInteger(2);

        Charge(ClientConnection client, long bytes) {
            this.client = client;
            this.bytes = bytes;
            client.charge(bytes);
        }

        void release() {
            if (users.decrementAndGet() == 0) {
                client.charge(-bytes);
            }
        }
    }
}

package io.jarnetes.net.server;

import io.jarnetes.base.log.Log;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Collects the requests of one connection and gives them to the handler, one after the other. */
final class RequestReceiver extends SimpleChannelInboundHandler<HttpObject> {
    private static final int MAX_BODY_BYTES = 1 << 20;

    private final ClientConnection connection;
    private final RequestDecoder decoder;
    private final Executor executor;
    private final WebServer.Handler handler;
    private final Log log;

    // Of the request that is arriving. Used only on the event loop.
    private @Nullable HttpRequest head;
    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private long charged;

    RequestReceiver(
            ClientConnection connection,
            RequestDecoder decoder,
            Executor executor,
            WebServer.Handler handler,
            Log log) {
        this.connection = connection;
        this.decoder = decoder;
        this.executor = executor;
        this.handler = handler;
        this.log = log;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (part instanceof HttpRequest first) {
            head = first;
        }
        HttpRequest request = head;
        if (request == null) {
            return;
        }
        if (part.decoderResult().isFailure()) {
            refuse(context.channel(), request, HttpResponseStatus.BAD_REQUEST);
        } else if (part instanceof HttpContent content) {
            collect(context.channel(), request, content);
        } else {
            begin(context.channel(), request);
        }
    }

    private void begin(Channel channel, HttpRequest request) {
        charge(RequestDecoder.weight(request));
        if (!hasValidPath(request)) {
            refuse(channel, request, HttpResponseStatus.BAD_REQUEST);
        } else if (RequestDecoder.hasUnknownEncoding(request)) {
            refuse(channel, request, HttpResponseStatus.NOT_IMPLEMENTED);
        } else if (HttpUtil.getContentLength(request, 0L) > MAX_BODY_BYTES) {
            refuse(channel, request, HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE);
        } else if (HttpUtil.is100ContinueExpected(request)) {
            channel.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private static boolean hasValidPath(HttpRequest request) {
        try {
            return !new QueryStringDecoder(request.uri()).path().isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private void collect(Channel channel, HttpRequest request, HttpContent part) {
        byte[] bytes = ByteBufUtil.getBytes(part.content());
        if (body.size() + bytes.length > MAX_BODY_BYTES) {
            refuse(channel, request, HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE);
            return;
        }
        body.writeBytes(bytes);
        // The buffer grows by doubling.
        charge(2L * bytes.length);
        if (part instanceof LastHttpContent) {
            dispatch(channel, request, handler, this::finished);
        }
    }

    private void charge(long bytes) {
        charged += bytes;
        connection.charge(bytes);
    }

    private void finished() {
        charge(-charged);
        decoder.next();
    }

    private void refuse(Channel channel, HttpRequest request, HttpResponseStatus status) {
        dispatch(
                channel,
                request,
                (_, response) ->
                        response.sendText(
                                status.code(), ResponseWriter.PLAIN_TEXT, status.toString()),
                channel::close);
    }

    private void dispatch(
            Channel channel, HttpRequest message, WebServer.Handler chosen, Runnable onSent) {
        WebRequest request =
                new WebRequest(
                        message.method().name(),
                        message.uri(),
                        message.headers().entries(),
                        body.toByteArray(),
                        certificates(channel));
        head = null;
        body = new ByteArrayOutputStream(0);
        ChannelResponse response = new ChannelResponse(channel, message, onSent);
        connection.handlerStarted();
        // If the executor refuses, the exception closes the connection.
        executor.execute(() -> serve(chosen, request, response));
    }

    private static List<X509Certificate> certificates(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        try {
            return tls == null
                    ? List.of()
                    : Stream.of(tls.engine().getSession().getPeerCertificates())
                            .map(X509Certificate.class::cast)
                            .toList();
        } catch (SSLPeerUnverifiedException _) {
            return List.of();
        }
    }

    private void serve(WebServer.Handler chosen, WebRequest request, ChannelResponse response) {
        try {
            if (!response.closed()) {
                chosen.handle(request, response);
            }
        } catch (ResponseClosedException e) {
            log.debug("a response was cut off", "error", e.getMessage());
        } catch (IOException | RuntimeException e) {
            log.error("a request has failed", "path", request.path(), "error", e.toString());
        } finally {
            connection.handlerEnded();
            response.closeUnlessEnded();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // The message is left out, because Netty may quote what the client has sent.
        log.debug("a connection has failed", "error", cause.getClass().getSimpleName());
        context.close();
    }
}

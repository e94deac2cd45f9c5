package io.jarnetes.kubeclient.http;

import io.jarnetes.net.client.RetryAfter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response, on a stream of HTTP/2 or on a connection of HTTP/1.1. Runs on the
 * event loop.
 */
abstract sealed class ClientExchange extends SimpleChannelInboundHandler<HttpObject> {

    private int code;
    int retryAfterSeconds;
    private boolean keepAlive = true;
    private boolean over;
    private Runnable whenIdle = () -> {};

    /**
     * @param task runs when the response is complete and its connection can take another request
     */
    void whenIdle(Runnable task) {
        whenIdle = task;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (part.decoderResult().isFailure()) {
            fail(new IOException("the response is not valid HTTP", part.decoderResult().cause()));
            context.close();
            return;
        }
        if (part instanceof HttpResponse head) {
            if (head.status().codeClass() == HttpStatusClass.INFORMATIONAL) {
                return;
            }
            code = head.status().code();
            retryAfterSeconds = RetryAfter.seconds(head.headers().get("retry-after", ""));
            keepAlive = HttpUtil.isKeepAlive(head);
            head(context.channel(), code);
        }
        if (part instanceof HttpContent content && code != 0 && !over) {
            try {
                bytes(content.content());
            } catch (IOException tooLarge) {
                fail(tooLarge);
                context.close();
                return;
            }
            if (part instanceof LastHttpContent) {
                finish(context);
            }
        }
    }

    private void finish(ChannelHandlerContext context) {
        over = true;
        end(code);
        if (keepAlive) {
            context.pipeline().remove(this);
            whenIdle.run();
        } else {
            context.close();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof Http2ResetFrame reset) {
            String text = "the server reset the stream (error " + reset.errorCode() + ")";
            boolean refused = reset.errorCode() == Http2Error.REFUSED_STREAM.code();
            fail(refused ? new LostRequestException(text, true) : new IOException(text));
            context.close();
        } else if (event instanceof Http2GoAwayFrame) {
            // Only the streams that the server hasn't begun get this event.
            fail(new LostRequestException("the server is closing the connection", true));
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail(
                new LostRequestException(
                        "the connection was closed before the response was complete", false));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(lost(cause instanceof IOException failure ? failure : new IOException(cause)));
        context.close();
    }

    /** Marks a failure to read or write as the end of the connection, unless TLS has refused. */
    static IOException lost(IOException cause) {
        if (cause instanceof SSLException) {
            return cause;
        }
        IOException lost =
                new LostRequestException(
                        Objects.toString(cause.getMessage(), "the connection was closed"), false);
        lost.initCause(cause);
        return lost;
    }

    /** Fails the request, unless the response is complete or has failed already. */
    void fail(IOException cause) {
        if (!over) {
            over = true;
            failed(cause);
        }
    }

    abstract void head(Channel channel, int status);

    abstract void bytes(ByteBuf content) throws IOException;

    abstract void end(int status);

    abstract void failed(IOException cause);

    /** Completes when the whole response has arrived. */
    static final class Whole extends ClientExchange {
        /**
         * Small responses need no room, so that large ones can't keep a lease from being renewed.
         */
        private static final int SMALL_BYTES = 64 * 1024;

        private final CompletableFuture<ClientResponse> future;
        private final Semaphore room;
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private int takenBytes;

        /**
         * @param room the bytes that all large responses may still take
         */
        Whole(CompletableFuture<ClientResponse> future, Semaphore room) {
            this.future = future;
            this.room = room;
        }

        @Override
        void head(Channel channel, int status) {}

        @Override
        void bytes(ByteBuf content) throws IOException {
            int size = body.size() + content.readableBytes();
            if (size > ClientResponse.MAX_BYTES) {
                throw new IOException(
                        "the response is longer than " + ClientResponse.MAX_BYTES + " bytes");
            }
            if (size > SMALL_BYTES) {
                if (!room.tryAcquire(size - takenBytes)) {
                    throw new IOException("the memory for large responses is in use");
                }
                takenBytes = size;
            }
            body.writeBytes(ByteBufUtil.getBytes(content));
        }

        @Override
        void end(int status) {
            room.release(takenBytes);
            future.complete(new ClientResponse(status, retryAfterSeconds, body.toByteArray()));
        }

        @Override
        void failed(IOException cause) {
            room.release(takenBytes);
            future.completeExceptionally(cause);
        }
    }

    /** Completes when the headers have arrived; the body is read while it arrives. */
    static final class Streamed extends ClientExchange {
        private final CompletableFuture<HttpStream> future;
        private @Nullable Body body;

        Streamed(CompletableFuture<HttpStream> future) {
            this.future = future;
        }

        @Override
        void head(Channel channel, int status) {
            channel.config().setAutoRead(false);
            Body stream = new Body(channel);
            body = stream;
            future.complete(new HttpStream(status, retryAfterSeconds, stream));
        }

        @Override
        void bytes(ByteBuf content) {
            if (body != null) {
                body.add(ByteBufUtil.getBytes(content));
            }
        }

        @Override
        void end(int status) {
            if (body != null) {
                body.end();
            }
        }

        @Override
        void failed(IOException cause) {
            if (body == null) {
                future.completeExceptionally(cause);
            } else {
                body.fail(cause);
            }
        }
    }
}

package io.jarnetes.net.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Forwards bytes between a client and another server after a switch of protocols. While one side is
 * slow, nothing is read from the other.
 */
public final class Tunnel extends ChannelInboundHandlerAdapter {

    private static final int BUFFER_BYTES = 32 * 1024;
    private static final int MAX_WAITING_BYTES = 128 * 1024;

    /** What a waiting piece costs beside its bytes. */
    private static final int PIECE_BYTES = 64;

    /** How long the other server has to take the last bytes of a client that has left. */
    private static final int DRAIN_SECONDS = 5;

    /** How long a client has to read the last bytes of a server that has left. */
    private static final int LINGER_SECONDS = 60;

    private static final byte[] END = new byte[0];

    private final Channel channel;
    private final OutputStream out;
    private final BlockingQueue<byte[]> waiting = new LinkedBlockingQueue<>();
    private final AtomicInteger waitingBytes = new AtomicInteger();
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

    private volatile boolean discarding;

    private Tunnel(Channel channel, OutputStream out) {
        this.channel = channel;
        this.out = out;
    }

    /**
     * Sends 101 and forwards bytes until one side closes.
     *
     * @param channel has a {@link RequestDecoder} and Netty's encoder, which are removed
     * @param out as for {@link ResponseWriter#tunnel}
     */
    public static void run(
            Channel channel,
            List<Map.Entry<String, String>> headers,
            InputStream in,
            OutputStream out)
            throws IOException {
        Tunnel tunnel = new Tunnel(channel, out);
        DefaultFullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS);
        headers.forEach(each -> response.headers().add(each.getKey(), each.getValue()));
        channel.eventLoop().execute(() -> tunnel.takeOver(response));
        tunnel.ended.thenRun(tunnel::closeServer);
        Thread up = Thread.ofVirtual().name("tunnel").start(tunnel::copyToServer);
        try {
            tunnel.copyToClient(in);
        } finally {
            tunnel.ended.complete(null);
            up.interrupt();
            tunnel.closeClient();
        }
    }

    /**
     * Ends only our direction, and waits for the client to close. A closed socket would answer a
     * slow reader's next ping with a reset, and drop what it hasn't sent yet.
     */
    private void closeClient() {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER)
                .addListener(_ -> {
                    discardInput();
                    SslHandler tls = channel.pipeline().get(SslHandler.class);
                    ChannelFuture goodbye =
                            tls == null ? channel.newSucceededFuture() : tls.closeOutbound();
                    goodbye.addListener(_ -> ((DuplexChannel) channel).shutdownOutput());
                });
        channel.closeFuture().awaitUninterruptibly(LINGER_SECONDS, TimeUnit.SECONDS);
        channel.close();
    }

    private void discardInput() {
        discarding = true;
        channel.config().setAutoRead(true);
    }

    private void takeOver(DefaultFullHttpResponse response) {
        if (!channel.isActive()) {
            waiting.add(END);
            return;
        }
        ChannelPipeline pipeline = channel.pipeline();
        pipeline.addAfter(pipeline.context(RequestDecoder.class).name(), "tunnel", this);
        channel.writeAndFlush(response);
        pipeline.remove(HttpResponseEncoder.class);
        pipeline.remove(RequestDecoder.class);
    }

    private void copyToClient(InputStream in) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            ChannelFuture sent =
                    channel.writeAndFlush(Unpooled.wrappedBuffer(Arrays.copyOf(buffer, read)));
            if (!channel.isWritable()) {
                ResponseClosedException.unlessSent(sent);
            }
        }
    }

    private void copyToServer() {
        try {
            for (byte[] next = waiting.take(); next != END; next = waiting.take()) {
                out.write(next);
                if (waitingBytes.addAndGet(-next.length - PIECE_BYTES) == 0) {
                    out.flush();
                    // On the loop, so that it can't overtake the decision to stop reading.
                    channel.eventLoop().execute(this::regulate);
                }
            }
            ended.complete(null);
        } catch (IOException | InterruptedException | RejectedExecutionException e) {
            // The other server is gone, but its last bytes may still be unread, such as an exit
            // code.
            discardInput();
        }
    }

    private void regulate() {
        channel.config().setAutoRead(discarding || waitingBytes.get() < MAX_WAITING_BYTES);
    }

    private void closeServer() {
        try {
            out.close();
        } catch (IOException _) {
            // The connection was broken already.
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!(message instanceof ByteBuf bytes)) {
            context.fireChannelRead(message);
            return;
        }
        byte[] copy = ByteBufUtil.getBytes(bytes);
        bytes.release();
        if (discarding) {
            return;
        }
        waitingBytes.addAndGet(copy.length + PIECE_BYTES);
        waiting.add(copy);
        regulate();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.add(END);
        ended.completeOnTimeout(null, DRAIN_SECONDS, TimeUnit.SECONDS);
        context.fireChannelInactive();
    }
}

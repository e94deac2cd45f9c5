package io.jarnetes.net.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;

/**
 * Forwards bytes between a client and another server after a switch of protocols. While the other
 * server is slow, nothing is read from the client.
 */
public final class Tunnel extends ChannelInboundHandlerAdapter {

    private static final int BUFFER_BYTES = 16 * 1024;
    private static final int MAX_WAITING = 32;
    private static final byte[] END = new byte[0];

    private final Channel channel;
    private final BlockingQueue<byte[]> waiting = new LinkedBlockingQueue<>();

    private Tunnel(Channel channel) {
        this.channel = channel;
    }

    /**
     * Sends 101 and forwards bytes until one side closes.
     *
     * @param channel has a {@link RequestDecoder} and Netty's encoder, which are removed
     */
    public static void run(
            Channel channel,
            List<Map.Entry<String, String>> headers,
            InputStream in,
            OutputStream out)
            throws IOException {
        Tunnel tunnel = new Tunnel(channel);
        DefaultFullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS);
        headers.forEach(each -> response.headers().add(each.getKey(), each.getValue()));
        channel.eventLoop()
                .execute(() -> {
                    ChannelPipeline pipeline = channel.pipeline();
                    channel.writeAndFlush(response);
                    pipeline.addAfter(
                            pipeline.context(RequestDecoder.class).name(), "tunnel", tunnel);
                    pipeline.remove(HttpResponseEncoder.class);
                    pipeline.remove(RequestDecoder.class);
                });
        Thread up = Thread.ofVirtual().name("tunnel").start(() -> tunnel.copy(out));
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                // Waiting slows the other server down to the client's pace, and lets the last bytes
                // leave before the connection is closed.
                ByteBuf bytes = Unpooled.copiedBuffer(buffer, 0, read);
                ResponseClosedException.unlessSent(channel.writeAndFlush(bytes));
            }
        } finally {
            up.interrupt();
            channel.close();
        }
    }

    private void copy(OutputStream out) {
        try {
            for (byte[] next = waiting.take(); next != END; next = waiting.take()) {
                out.write(next);
                out.flush();
                if (waiting.isEmpty()) {
                    // On the loop, so that it can't overtake the decision to stop reading.
                    channel.eventLoop().execute(() -> channel.config().setAutoRead(true));
                }
            }
        } catch (IOException | InterruptedException | RejectedExecutionException e) {
            // The other server is gone. Closing the connection tells the client.
            channel.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!(message instanceof ByteBuf bytes)) {
            context.fireChannelRead(message);
            return;
        }
        byte[] copy = new byte[bytes.readableBytes()];
        bytes.readBytes(copy);
        bytes.release();
        waiting.add(copy);
        if (waiting.size() > MAX_WAITING) {
            channel.config().setAutoRead(false);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.add(END);
        context.fireChannelInactive();
    }
}

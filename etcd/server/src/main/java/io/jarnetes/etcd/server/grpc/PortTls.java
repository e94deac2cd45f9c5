package io.jarnetes.etcd.server.grpc;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.etcd.server.tls.Rejections;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The TLS of a port.
 *
 * @param contexts called for each connection
 * @param optional whether plain connections are served too, because the address was given with both
 *     schemes
 */
public record PortTls(Supplier<SslContext> contexts, boolean optional) {
    /** The first byte of a client's first record. */
    private static final byte HANDSHAKE = 22;

    /** Null for a port without TLS. */
    public static @Nullable PortTls required(@Nullable Supplier<SslContext> contexts) {
        return contexts == null ? null : new PortTls(contexts, false);
    }

    void addTo(ChannelPipeline pipeline, Log log) {
        if (optional) {
            pipeline.addLast(new FirstByte(contexts, log));
        } else {
            pipeline.addLast(
                    Tls.serverHandler(contexts.get(), pipeline.channel().alloc()),
                    Rejections.client(log));
        }
    }

    private static final class FirstByte extends ByteToMessageDecoder {
        private final Supplier<SslContext> contexts;
        private final Log log;

        FirstByte(Supplier<SslContext> contexts, Log log) {
            this.contexts = contexts;
            this.log = log;
        }

        @Override
        protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
            if (in.getByte(in.readerIndex()) == HANDSHAKE) {
                ctx.pipeline()
                        .addAfter(ctx.name(), "tls", Tls.serverHandler(contexts.get(), ctx.alloc()))
                        .addAfter("tls", "rejections", Rejections.client(log));
            }
            ctx.pipeline().remove(this);
        }
    }
}

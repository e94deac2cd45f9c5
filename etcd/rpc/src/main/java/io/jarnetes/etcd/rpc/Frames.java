package io.jarnetes.etcd.rpc;

import io.jarnetes.etcd.rpc.wire.FrameWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;

/** Writes frames to a channel. Only used on its event loop. */
public final class Frames extends FrameWriter {
    private final Channel channel;

    public Frames(Channel channel) {
        this.channel = channel;
    }

    @Override
    protected void write(byte[] frames, int length) {
        channel.write(
                channel.alloc().ioBuffer(length).writeBytes(frames, 0, length),
                channel.voidPromise());
    }

    /** Takes bytes from a piece of a message. Those outside the heap are sent without a copy. */
    void payload(ByteBuf piece, int length) {
        if (piece.hasArray()) {
            payload(piece.array(), piece.arrayOffset() + piece.readerIndex(), length);
            piece.skipBytes(length);
        } else {
            handOver();
            channel.write(piece.readRetainedSlice(length), channel.voidPromise());
        }
    }

    @Override
    public void flush() {
        super.flush();
        channel.flush();
    }

    /** Closes the connection once everything is sent. */
    public void flushAndClose() {
        handOver();
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }
}

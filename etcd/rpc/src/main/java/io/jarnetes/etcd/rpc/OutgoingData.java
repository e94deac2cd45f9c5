package io.jarnetes.etcd.rpc;

import io.jarnetes.etcd.rpc.wire.SendWindow;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** A call's unsent messages and its flow-control window. */
public final class OutgoingData {
    private final Queue<ByteBuf> pieces = new ArrayDeque<>(1);
    private long bytes;

    /** What the other side has added to the connection's initial window, less what was sent. */
    private long credit;

    /**
     * @param message from {@link Messages#encode}; it is released when it is sent or discarded
     */
    public void add(List<ByteBuf> message) {
        for (int i = 0; i < message.size(); i++) {
            pieces.add(message.get(i));
            bytes += message.get(i).readableBytes();
        }
    }

    public long bytes() {
        return bytes;
    }

    public void widenWindow(int increment) {
        credit += increment;
    }

    /** How much is waiting and fits into the call's window; not positive if nothing does. */
    public long sendable(SendWindow window) {
        return Math.min(bytes, window.initial() + credit);
    }

    /**
     * Writes one frame if both windows have room, and returns whether it did.
     *
     * @param last whether the stream ends with the data that is waiting
     */
    public boolean write(Frames frames, int stream, SendWindow window, boolean last) {
        int length = window.take(sendable(window));
        if (length == 0) {
            return false;
        }
        bytes -= length;
        credit -= length;
        frames.data(stream, length, last && bytes == 0);
        for (int left = length; left > 0; ) {
            ByteBuf piece = pieces.element();
            int count = Math.min(left, piece.readableBytes());
            frames.payload(piece, count);
            left -= count;
            if (!piece.isReadable()) {
                pieces.remove().release();
            }
        }
        return true;
    }

    public void discard() {
        for (ByteBuf piece = pieces.poll(); piece != null; piece = pieces.poll()) {
            piece.release();
        }
        bytes = 0;
    }
}

package io.jarnetes.etcd.rpc;

import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2CodecUtil;

/** How much data a connection may send now: what the other side allows, and its socket takes. */
public final class SendWindow {
    private final Channel channel;
    private long bytes = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    private int initial = Http2CodecUtil.DEFAULT_WINDOW_SIZE;

    public SendWindow(Channel channel) {
        this.channel = channel;
    }

    /** The window with which each call begins. */
    int initial() {
        return initial;
    }

    public void setInitial(int size) {
        initial = size;
    }

    public void widen(int increment) {
        bytes += increment;
    }

    public boolean isOpen() {
        return bytes > 0 && channel.isWritable();
    }

    /** Takes room for one frame of data, and returns its length; 0 if there is no room. */
    int take(long wanted) {
        if (wanted <= 0 || !isOpen()) {
            return 0;
        }
        int length = (int) Math.min(wanted, Math.min(bytes, Frames.MAX_PAYLOAD));
        bytes -= length;
        return length;
    }
}

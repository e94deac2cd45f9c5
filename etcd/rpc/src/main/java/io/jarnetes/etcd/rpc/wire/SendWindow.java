package io.jarnetes.etcd.rpc.wire;

import java.util.function.BooleanSupplier;

/** How much data a connection may send now: what the other side allows, and its socket takes. */
public final class SendWindow {
    private final BooleanSupplier writable;
    private long bytes = Http2.DEFAULT_WINDOW_BYTES;
    private int initial = Http2.DEFAULT_WINDOW_BYTES;

    public SendWindow(BooleanSupplier writable) {
        this.writable = writable;
    }

    /** The window with which each call begins. */
    public int initial() {
        return initial;
    }

    public void setInitial(int size) {
        initial = size;
    }

    public void widen(int increment) {
        bytes += increment;
    }

    public boolean isOpen() {
        return bytes > 0 && writable.getAsBoolean();
    }

    /** Takes room for one frame of data, and returns its length; 0 if there is no room. */
    public int take(long wanted) {
        if (wanted <= 0 || !isOpen()) {
            return 0;
        }
        int length = (int) Math.min(wanted, Math.min(bytes, Http2.MAX_PAYLOAD_BYTES));
        bytes -= length;
        return length;
    }
}

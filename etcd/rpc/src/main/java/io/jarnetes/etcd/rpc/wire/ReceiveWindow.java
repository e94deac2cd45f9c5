package io.jarnetes.etcd.rpc.wire;

/** How much the other side may send ahead, on a connection or on one call. */
public final class ReceiveWindow {
    public static final int SERVER_BYTES = 1 << 20;
    public static final int CLIENT_BYTES = 4 << 20;

    private final int size;

    /** What has arrived since the last grant. */
    private int received;

    public ReceiveWindow(int size) {
        this.size = size;
    }

    /** Counts a frame's payload, with its padding. */
    public void add(int bytes) {
        received += bytes;
    }

    /** Whether the other side has sent more than it was allowed to. */
    public boolean isExceeded() {
        return received > size;
    }

    /**
     * The increment that must now be sent in a WINDOW_UPDATE; 0 until a quarter of the window is
     * used.
     */
    public int grant() {
        int grant = received >= size / 4 ? received : 0;
        received -= grant;
        return grant;
    }
}

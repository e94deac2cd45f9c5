package io.jarnetes.etcd.rpc.wire;

/** The numbers of HTTP/2 (RFC 9113), and the limits that both sides of our connections have. */
public final class Http2 {
    public static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    // Types of frames
    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int RESET = 3;
    public static final int SETTINGS = 4;
    public static final int PING = 6;
    public static final int GO_AWAY = 7;
    public static final int WINDOW_UPDATE = 8;
    public static final int CONTINUATION = 9;

    // Flags
    public static final int ACK = 1;
    public static final int END_STREAM = 1;
    public static final int END_HEADERS = 4;

    // Settings
    public static final int HEADER_TABLE_SIZE = 1;
    public static final int ENABLE_PUSH = 2;
    public static final int MAX_CONCURRENT_STREAMS = 3;
    public static final int INITIAL_WINDOW_SIZE = 4;
    public static final int MAX_HEADER_LIST_SIZE = 6;

    // Errors
    public static final int REFUSED_STREAM = 7;
    public static final int CANCEL = 8;

    // Sizes
    public static final int FRAME_HEADER_BYTES = 9;
    public static final int SETTING_BYTES = 6;
    public static final int DEFAULT_WINDOW_BYTES = 65_535;
    public static final int DEFAULT_TABLE_BYTES = 4096;
    public static final int TABLE_ENTRY_BYTES = 32;

    /** The size of a frame's payload that every implementation accepts. */
    public static final int MAX_PAYLOAD_BYTES = 16_384;

    /** The limit of Go's HTTP server, which serves upstream's ports with TLS. */
    public static final int MAX_HEADER_BYTES = 1 << 20;

    private Http2() {}
}

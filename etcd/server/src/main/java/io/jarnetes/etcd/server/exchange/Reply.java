package io.jarnetes.etcd.server.exchange;

import io.jarnetes.etcd.server.budget.Share;
import io.netty.util.concurrent.EventExecutor;
import java.util.Map;

/** Writes a response, at once or line by line. Any thread may write. */
public interface Reply {
    /** The connection's event loop. */
    EventExecutor loop();

    /** The memory of the request; closed when the response is written or the client has gone. */
    Share share();

    void whole(int status, Map<String, String> headers, byte[] json);

    /** Begins a response with any number of lines. */
    void begin(int status, Map<String, String> headers);

    void line(byte[] json);

    void end();

    /** Called on the event loop when the service may have taken some of the client's messages. */
    default void taken() {}

    /** Whether the client reads the lines fast enough. */
    boolean isReady();
}

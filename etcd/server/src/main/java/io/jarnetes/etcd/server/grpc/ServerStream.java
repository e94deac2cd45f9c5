package io.jarnetes.etcd.server.grpc;

import io.jarnetes.etcd.rpc.Deadlines;
import io.netty.buffer.ByteBuf;

/** A stream of a connection, with a gRPC call or another request. Called on the event loop. */
sealed interface ServerStream extends Deadlines.Timed permits GrpcCall, HttpStream {
    Responses responses();

    /**
     * @param counted the bytes that count against the window, which includes padding
     */
    void data(ByteBuf data, int counted, boolean last);

    /** Some of the response was sent. */
    void resume();

    /** The end of the response was sent. */
    void completed();

    /** The stream or the connection is gone. */
    void cancel();
}

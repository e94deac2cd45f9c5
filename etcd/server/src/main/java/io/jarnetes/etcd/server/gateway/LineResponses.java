package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import io.grpc.Status;
import io.jarnetes.etcd.server.exchange.Reply;
import java.util.Map;

/** The HTTP response of a streaming call: each gRPC response is a line. */
final class LineResponses implements GatewayCall.Responses {
    private final Descriptor type;
    private final Reply reply;
    private final Dialect dialect;
    private boolean closed;
    private boolean begun;

    LineResponses(Descriptor type, Reply reply, Dialect dialect) {
        this.type = type;
        this.reply = reply;
        this.dialect = dialect;
    }

    /** Nothing is written before the first response, not even a status. */
    private void begin(int status, Map<String, String> headers) {
        if (!begun) {
            begun = true;
            reply.begin(status, headers);
        }
    }

    @Override
    public byte[] json(byte[] message) {
        return JsonResponses.line(type, message);
    }

    @Override
    public synchronized void send(byte[] json) {
        if (closed) {
            return;
        }
        begin(200, HttpStatuses.ANSWERED);
        reply.line(json);
    }

    @Override
    public synchronized void closed(Status status) {
        if (closed) {
            // The call had already ended by a limit.
            return;
        }
        closed = true;
        if (status.isOk()) {
            begin(200, Map.of());
        } else {
            begin(dialect.httpStatus(status), dialect.headers(status));
            reply.line(dialect.errorLine(status));
        }
        reply.end();
    }

    @Override
    public boolean isReady() {
        return reply.isReady();
    }
}

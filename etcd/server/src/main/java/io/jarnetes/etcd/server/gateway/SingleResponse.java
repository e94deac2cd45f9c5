package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import io.grpc.Status;
import io.jarnetes.etcd.server.exchange.Reply;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The HTTP response of a call with a single response. */
final class SingleResponse implements GatewayCall.Responses {
    private final Descriptor type;
    private final Reply reply;
    private final Dialect dialect;
    private final AtomicBoolean closed = new AtomicBoolean();
    private byte @Nullable [] json;

    SingleResponse(Descriptor type, Reply reply, Dialect dialect) {
        this.type = type;
        this.reply = reply;
        this.dialect = dialect;
    }

    @Override
    public byte[] json(byte[] message) {
        return JsonResponses.whole(type, message, dialect.isCompact());
    }

    @Override
    public void send(byte[] response) {
        json = response;
    }

    @Override
    public void closed(Status status) {
        if (!closed.compareAndSet(false, true)) {
            // The call had already ended by a limit.
            return;
        }
        byte[] answer = json;
        json = null;
        if (status.isOk() && answer != null) {
            reply.whole(200, HttpStatuses.ANSWERED, answer);
        } else {
            dialect.fail(reply, status);
        }
    }

    @Override
    public boolean isReady() {
        return true;
    }
}

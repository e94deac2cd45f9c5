package io.jarnetes.etcd.extras.proxy;

import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.rpc.wire.Framing;
import org.jspecify.annotations.Nullable;

/** How the proxy calls members for its clients: what it refuses, and when it tries again. */
final class Forwarding {
    /** How often a read is repeated after a member has failed it, like in Go's client. */
    private static final int MAX_REPEATS = 100;

    private final int maxSendBytes;
    private final Log log;
    private volatile boolean waiting;

    /**
     * @param maxSendBytes 0 for the default of Go's client
     */
    Forwarding(int maxSendBytes, Log log) {
        this.maxSendBytes = maxSendBytes > 0 ? maxSendBytes : Framing.GO_MAX_SEND_BYTES;
        this.log = log;
    }

    /** Why a request isn't sent; null if it is. */
    @Nullable Status refusal(MessageLite request) {
        int size = request.getSerializedSize();
        return size <= maxSendBytes
                ? null
                : Status.RESOURCE_EXHAUSTED.withDescription(
                        Framing.tooLargeToSend(size, maxSendBytes));
    }

    /**
     * Whether a call that has had no response begins again. One that no member has seen does so for
     * as long as its client waits.
     */
    boolean repeats(MethodDescriptor<?, ?> method, Status status, boolean sent, int repeats) {
        if (status.getCode() != Status.Code.UNAVAILABLE) {
            return false;
        }
        if (!sent && !waiting) {
            waiting = true;
            log.warn("waiting for a member", "error", status.getDescription());
        }
        return !sent || (method.equals(KVGrpc.getRangeMethod()) && repeats < MAX_REPEATS);
    }

    /** A member has answered, so the next outage is logged again. */
    void answered() {
        waiting = false;
    }
}

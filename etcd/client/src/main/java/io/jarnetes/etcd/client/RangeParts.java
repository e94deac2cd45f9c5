package io.jarnetes.etcd.client;

import io.grpc.Status;
import io.jarnetes.etcd.client.grpc.Endpoints;
import io.jarnetes.etcd.client.grpc.MemberCall;
import io.jarnetes.etcd.client.kv.KeyValue;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeStreamResponse;
import io.jarnetes.etcd.rpc.wire.Code;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A range that arrives in parts, in key order and all at one revision. The member sends no faster
 * than the parts are taken. There are no retries; a caller that knows the revision can request the
 * rest. For use by one thread, which must not be an event loop.
 */
public final class RangeParts implements AutoCloseable {
    /** The member has to pause when this many parts are waiting. */
    private static final int AHEAD = 2;

    private final Duration timeout;
    // The received messages, followed by the final status of the call.
    private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();
    private final MemberCall<RangeRequest, RangeStreamResponse> call;

    RangeParts(Endpoints endpoints, RangeRequest request, Duration timeout) {
        this.timeout = timeout;
        this.call =
                endpoints.start(
                        KVGrpc.getRangeStreamMethod(),
                        request,
                        MemberCall.Options.DEFAULT,
                        new Listener());
    }

    /**
     * Returns the next pairs, or null at the end.
     *
     * @throws EtcdException UNIMPLEMENTED from members before 3.7, DEADLINE_EXCEEDED if nothing
     *     comes for as long as a request may take
     */
    public @Nullable List<KeyValue> next() {
        Object next;
        try {
            next = received.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EtcdException(Code.CANCELED, "interrupted while waiting for etcd");
        }
        if (next instanceof RangeStreamResponse message) {
            call.resume();
            return message.getRangeResponse().getKvsList().stream().map(Wire::keyValue).toList();
        }
        if (next instanceof Status status) {
            if (status.isOk()) {
                return null;
            }
            throw new EtcdException(status);
        }
        throw new EtcdException(
                Code.DEADLINE_EXCEEDED,
                "the next part of a range did not arrive within " + timeout);
    }

    /** Cancels the rest. */
    @Override
    public void close() {
        call.cancel("the reader of the range was closed");
    }

    private final class Listener implements MemberCall.Listener<RangeStreamResponse> {
        @Override
        public void onMessage(RangeStreamResponse message) {
            received.add(message);
        }

        @Override
        public void onClose(Status status, boolean sent) {
            received.add(status);
        }

        @Override
        public boolean isRepeatable() {
            return true;
        }

        @Override
        public boolean wantsMore() {
            return received.size() < AHEAD;
        }
    }
}

package io.jarnetes.etcd.ctl.client;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.etcd.ctl.rpc.BlockingCall;
import io.jarnetes.etcd.ctl.rpc.Deadline;
import io.jarnetes.etcd.ctl.rpc.RpcException;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.rpc.wire.Code;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Keeps one lease alive as long as the caller keeps calling {@link #next}. */
public final class LeaseKeeper implements AutoCloseable {
    private static final String NAME = "Lease/LeaseKeepAlive";
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Client client;
    private final long id;
    private @Nullable BlockingCall call;
    private long dueNanos;
    private Deadline end;

    /**
     * @param timeout how long the first answer may take
     */
    public LeaseKeeper(Client client, long id, Duration timeout) {
        this.client = client;
        this.id = id;
        this.dueNanos = System.nanoTime();
        this.end = Deadline.forServer(timeout);
    }

    /**
     * Waits until a third of the lease's time has passed, then renews it; returns null if the lease
     * is lost.
     */
    public @Nullable LeaseKeepAliveResponse next() {
        for (long left = dueNanos - System.nanoTime();
                left > 0;
                left = dueNanos - System.nanoTime()) {
            LockSupport.parkNanos(left);
            if (Thread.currentThread().isInterrupted()) {
                return null;
            }
        }
        while (!end.passed()) {
            try {
                LeaseKeepAliveResponse response = renew(end);
                if (response.getTTL() <= 0) {
                    return null;
                }
                Duration life = Duration.ofSeconds(response.getTTL());
                end = Deadline.in(life);
                dueNanos = System.nanoTime() + life.toNanos() / 3;
                return response;
            } catch (RpcException e) {
                if (e.code() != Code.UNAVAILABLE && e.code() != Code.INTERNAL) {
                    return null;
                }
                call = null;
                try (var _ = end.waiting()) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (ClientException e) {
                return null;
            }
        }
        return null;
    }

    /**
     * Renews the lease once.
     *
     * @throws ClientException if the lease doesn't exist or no member answers
     */
    public LeaseKeepAliveResponse once(Deadline deadline) {
        try {
            LeaseKeepAliveResponse response = renew(deadline);
            if (response.getTTL() <= 0) {
                throw new RpcException(Code.NOT_FOUND, "etcdserver: requested lease not found");
            }
            return response;
        } catch (RpcException e) {
            throw ClientException.of(e);
        }
    }

    private LeaseKeepAliveResponse renew(Deadline deadline) {
        BlockingCall current = call;
        if (current == null) {
            current = client.stream(NAME, true, deadline, Deadline.NEVER);
            call = current;
        }
        current.send(LeaseKeepAliveRequest.newBuilder().setID(id).build().toByteArray(), false);
        byte[] message = current.receive(deadline);
        if (message == null) {
            throw new RpcException(Code.UNAVAILABLE, "the member ended the stream");
        }
        try {
            return LeaseKeepAliveResponse.parseFrom(message);
        } catch (InvalidProtocolBufferException e) {
            throw new RpcException(Code.DATA_LOSS, "a member's answer can't be decoded: " + e);
        }
    }

    @Override
    public void close() {
        if (call != null) {
            call.close();
        }
    }
}

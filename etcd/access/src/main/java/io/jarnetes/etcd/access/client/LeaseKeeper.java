package io.jarnetes.etcd.access.client;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.etcd.access.rpc.BlockingCall;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Retries;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one lease alive as long as the caller keeps calling {@link #next}.
 *
 * <p>No error ends a renewal before the lease's time is over. Pings can take longer to find a
 * silent member than a short lease lasts, so an unanswered renewal is sent again, to the next
 * member. Earlier attempts stay open on their own threads, because their member may only be slow.
 */
public final class LeaseKeeper implements AutoCloseable {
    private static final String NAME = "Lease/LeaseKeepAlive";
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(500);

    /** Checking a password is expensive, so more logins would slow a starting member further. */
    private static final Duration BETWEEN_LOGINS = Duration.ofSeconds(2);

    /** Limits the number of open attempts. */
    private static final Duration LONGEST_ATTEMPT = Duration.ofSeconds(20);

    private final Client client;
    private final long id;

    /** The stream that answered last, unless an attempt is using it. */
    private final AtomicReference<@Nullable BlockingCall> idle = new AtomicReference<>();

    /** Until when an unanswered login keeps other attempts from logging in. */
    private final AtomicReference<@Nullable Deadline> openLogin = new AtomicReference<>();

    private volatile boolean closed;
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
        BlockingQueue<LeaseKeepAliveResponse> answers = new ArrayBlockingQueue<>(1);
        LeaseKeepAliveResponse response = null;
        while (response == null) {
            if (closed || end.passed() || Thread.currentThread().isInterrupted()) {
                return null;
            }
            attempt(answers, end.atMost(LONGEST_ATTEMPT));
            response = await(answers, end.atMost(BETWEEN_ATTEMPTS));
        }
        if (response.getTTL() <= 0) {
            return null;
        }
        Duration life = Duration.ofSeconds(response.getTTL());
        end = Deadline.in(life);
        dueNanos = System.nanoTime() + life.toNanos() / 3;
        return response;
    }

    private void attempt(BlockingQueue<LeaseKeepAliveResponse> answers, Deadline deadline) {
        Deadline.Span help = deadline.helping();
        Thread.ofPlatform()
                .daemon()
                .name("etcdctl-renew")
                .start(() -> {
                    try (help) {
                        answers.offer(renew(true, deadline));
                    } catch (RpcException | ClientException e) {
                        // The next attempt follows.
                    }
                });
    }

    private static @Nullable LeaseKeepAliveResponse await(
            BlockingQueue<LeaseKeepAliveResponse> answers, Deadline deadline) {
        LeaseKeepAliveResponse response = null;
        try (var _ = deadline.waiting()) {
            while (response == null && !deadline.passed()) {
                response = answers.poll(deadline.leftNanos() + 1_000_000, TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return response;
    }

    /**
     * Renews the lease once.
     *
     * @throws ClientException if the lease doesn't exist, or a member refuses for good
     */
    public LeaseKeepAliveResponse once(Deadline deadline) {
        for (int pauses = 0; ; pauses++) {
            try {
                LeaseKeepAliveResponse response = renew(false, deadline);
                if (response.getTTL() <= 0) {
                    throw new RpcException(Code.NOT_FOUND, "etcdserver: requested lease not found");
                }
                return response;
            } catch (RpcException e) {
                if (!client.mayReopen(e)) {
                    throw ClientException.of(e);
                }
                Client.rest(pauses, deadline);
            }
        }
    }

    private LeaseKeepAliveResponse renew(boolean needsLeader, Deadline deadline) {
        try {
            return exchange(needsLeader, deadline);
        } catch (RpcException e) {
            if (Retries.needsLogin(e.description()) && login(deadline)) {
                return exchange(needsLeader, deadline);
            }
            throw e;
        }
    }

    /** Returns false without a password, and while another attempt's login is still young. */
    private boolean login(Deadline deadline) {
        Deadline other = openLogin.get();
        Deadline own = Deadline.in(BETWEEN_LOGINS);
        if ((other != null && !other.passed()) || !openLogin.compareAndSet(other, own)) {
            return false;
        }
        try {
            return client.login(true, deadline);
        } finally {
            openLogin.compareAndSet(own, null);
        }
    }

    private LeaseKeepAliveResponse exchange(boolean needsLeader, Deadline deadline) {
        BlockingCall call = idle.getAndSet(null);
        if (call == null) {
            call = client.stream(NAME, needsLeader, deadline, Deadline.NEVER);
        }
        try {
            call.send(LeaseKeepAliveRequest.newBuilder().setID(id).build().toByteArray(), false);
            LeaseKeepAliveResponse response = parse(call.receive(deadline));
            if (!closed && idle.compareAndSet(null, call)) {
                call = null;
            }
            return response;
        } finally {
            if (call != null) {
                call.close();
            }
        }
    }

    private static LeaseKeepAliveResponse parse(byte @Nullable [] message) {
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
        closed = true;
        BlockingCall call = idle.getAndSet(null);
        if (call != null) {
            call.close();
        }
    }
}

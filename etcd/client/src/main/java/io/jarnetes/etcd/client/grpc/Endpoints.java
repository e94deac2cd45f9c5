package io.jarnetes.etcd.client.grpc;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.rpc.Deadlines;
import io.jarnetes.etcd.rpc.wire.Retries;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gives each call to a member; the connected ones take turns. After {@link #probe}, only those with
 * the best {@link Health.Grade} do.
 *
 * <p>While no member is connected, calls wait for the first one that is: a starting member accepts
 * connections long before it serves requests. They fail once every member has failed to connect.
 */
public final class Endpoints implements AutoCloseable {
    private static final Status CLOSED = Status.UNAVAILABLE.withDescription("the client is closed");
    private static final long CLOSE_MILLIS = 2_000;

    /**
     * How long streams wait for members that are still being dialed, once one is connected. Without
     * this, all watches of a new client would go to the first member and stay there.
     */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How often waiting calls are checked if no event triggers a check. */
    private static final long LOOK_MILLIS = 100;

    private final EventLoop loop;
    private final Dialer dialer;
    private final int maxReceiveBytes;
    private volatile List<Endpoint> members;
    private final Queue<MemberCall<?, ?>> waiting = new ArrayDeque<>();
    private final Deadlines deadlines;
    private @Nullable Prober prober;
    private @Nullable Future<?> ticks;
    private @Nullable Future<?> nextLook;
    private boolean lookScheduled;
    private int turn;
    private boolean connected;
    private long connectedAt;
    private volatile boolean closed;

    /**
     * @param tls needed for URLs with https
     * @param keepAlive after this much silence a member with open calls is pinged
     */
    public Endpoints(List<URI> urls, @Nullable SslContext tls, Duration keepAlive, EventLoop loop) {
        this(urls.stream().map(Address::of).toList(), DialOptions.of(tls, keepAlive), loop);
    }

    public Endpoints(List<Address> addresses, DialOptions options, EventLoop loop) {
        this.loop = loop;
        this.maxReceiveBytes = options.maxReceiveBytes();
        this.dialer = new Dialer(loop, options, this::lookSoon);
        this.members =
                addresses.stream()
                        .map(address -> new Endpoint(address, dialer, this::dialed))
                        .toList();
        this.deadlines = new Deadlines(loop, waiting);
    }

    /**
     * Sends new calls to these members. Open calls continue, and existing connections are reused.
     */
    public void use(List<URI> urls) {
        if (urls.isEmpty()) {
            throw new IllegalArgumentException("a client needs at least one endpoint");
        }
        List<Address> addresses = urls.stream().map(Address::of).toList();
        onLoop(() -> {
            members = addresses.stream().map(this::endpoint).toList();
            turn = 0;
            lookSoon();
        });
    }

    /** From now on, keeps all members connected, and avoids those that can't answer this read. */
    public void probe(
            MethodDescriptor<RangeRequest, RangeResponse> method, RangeRequest request, Log log) {
        onLoop(() -> {
            prober = new Prober(this, method, request, log);
            long millis = Health.TICK_MILLIS;
            ticks = loop.scheduleWithFixedDelay(this::tick, millis, millis, TimeUnit.MILLISECONDS);
        });
    }

    private void tick() {
        if (prober != null) {
            dial(System.nanoTime());
            prober.tick(connections(), bestGrade() == Health.Grade.HEALTHY);
        }
    }

    private List<MemberConnection> connections() {
        return members.stream().map(Endpoint::connection).filter(Objects::nonNull).toList();
    }

    private Endpoint endpoint(Address address) {
        return members.stream()
                .filter(member -> member.address().equals(address))
                .findFirst()
                .orElseGet(() -> new Endpoint(address, dialer, this::dialed));
    }

    public int size() {
        return members.size();
    }

    /** The event loop on which listeners are called. */
    public EventLoop loop() {
        return loop;
    }

    /**
     * Begins a call with its first request. On the event loop, the listener hears nothing before
     * this has returned.
     *
     * @param request null to begin without one; the caller then ends the requests itself
     */
    public <Q, R> MemberCall<Q, R> start(
            MethodDescriptor<Q, R> method,
            @Nullable Q request,
            MemberCall.Options options,
            MemberCall.Listener<R> listener) {
        MemberCall<Q, R> call = newCall(method, request, options, listener);
        if (!onLoop(() -> add(call))) {
            call.close(CLOSED, false);
        }
        return call;
    }

    <Q, R> MemberCall<Q, R> newCall(
            MethodDescriptor<Q, R> method,
            @Nullable Q request,
            MemberCall.Options options,
            MemberCall.Listener<R> listener) {
        return new MemberCall<>(this, method, request, options, maxReceiveBytes, listener);
    }

    /** Returns false if the loop has ended, which has closed all connections and their calls. */
    public boolean onLoop(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private void add(MemberCall<?, ?> call) {
        if (isClosed()) {
            call.close(CLOSED, false);
            return;
        }
        long now = System.nanoTime();
        dial(now);
        if (!waiting.isEmpty() || !place(call, now)) {
            waiting.add(call);
            deadlines.checkAfter(call.nanosLeft(now), now);
            lookSoon();
        }
    }

    /** Forgets a call that has ended while it waited. */
    void forget(MemberCall<?, ?> call) {
        waiting.remove(call);
    }

    private void dial(long now) {
        boolean was = connected;
        connected = false;
        for (int i = 0; i < members.size(); i++) {
            connected |= members.get(i).connection() != null;
        }
        if (connected && !was) {
            connectedAt = now;
        }
        long pauseNanos = TimeUnit.MILLISECONDS.toNanos(Retries.redialMillis(connected, 0));
        for (int i = 0; i < members.size(); i++) {
            members.get(i).dial(now, pauseNanos);
        }
    }

    /** Returns false if the call has to wait. */
    private boolean place(MemberCall<?, ?> call, long now) {
        if (call.nanosLeft(now) <= 0) {
            call.close(MemberCall.TOO_LATE, false);
            return true;
        }
        if (!call.method().getType().serverSendsOneMessage()
                && now - connectedAt < PATIENCE_NANOS
                && members.stream().anyMatch(Endpoint::isComing)) {
            return false;
        }
        Health.Grade best = bestGrade();
        if (best == Health.Grade.UNDECIDED) {
            return false;
        }
        for (int tried = 0; tried < members.size(); tried++) {
            MemberConnection connection = members.get(turn).connection();
            turn = (turn + 1) % members.size();
            if (connection != null && connection.hasRoom() && connection.health().grade() == best) {
                connection.start(call, now);
                return true;
            }
        }
        return false;
    }

    private Health.Grade bestGrade() {
        Health.Grade best = Health.Grade.UNPROVEN;
        for (int i = 0; i < members.size(); i++) {
            Health.Grade grade = members.get(i).grade();
            best = grade.compareTo(best) > 0 ? grade : best;
        }
        return best;
    }

    private void dialed() {
        Status first = members.getFirst().failure();
        if (first != null && members.stream().allMatch(member -> member.failure() != null)) {
            failAll(first);
        }
        if (prober != null) {
            connections().forEach(prober::probeIfDue);
        }
        lookSoon();
    }

    private void failAll(Status status) {
        for (MemberCall<?, ?> call = waiting.poll(); call != null; call = waiting.poll()) {
            call.close(status, false);
        }
    }

    private void lookSoon() {
        if (!waiting.isEmpty() && !lookScheduled) {
            lookScheduled = onLoop(this::look);
        }
    }

    /** Places the waiting calls. Repeats while any are left, because no event ends a pause. */
    private void look() {
        lookScheduled = false;
        if (nextLook != null) {
            nextLook.cancel(false);
        }
        if (waiting.isEmpty()) {
            return;
        }
        long now = System.nanoTime();
        dial(now);
        for (int left = waiting.size(); left > 0; left--) {
            MemberCall<?, ?> call = waiting.remove();
            if (!place(call, now)) {
                waiting.add(call);
            }
        }
        if (!waiting.isEmpty()) {
            nextLook = loop.schedule(this::lookSoon, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Whether no call will reach a member any more. */
    public boolean isClosed() {
        return closed || loop.isShuttingDown();
    }

    /** Ends all calls with UNAVAILABLE. Not to be called on the event loop. */
    @Override
    public void close() {
        closed = true;
        Runnable end =
                () -> {
                    if (ticks != null) {
                        ticks.cancel(false);
                    }
                    deadlines.stop();
                    failAll(CLOSED);
                };
        if (onLoop(end)) {
            dialer.close().awaitUninterruptibly(CLOSE_MILLIS);
        }
    }
}

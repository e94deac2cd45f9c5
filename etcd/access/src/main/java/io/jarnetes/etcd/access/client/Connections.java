package io.jarnetes.etcd.access.client;

import io.jarnetes.etcd.access.rpc.BlockingConnection;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Retries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connections to all members, which are opened at the same time and used in turn. The first open
 * connection is used first, so an unreachable member causes no delay. A member whose connection is
 * lost is dialed again when a call begins, even if others could take that call. {@link
 * #nextWithHeadStart} saves the other members' connections if only one call is made.
 *
 * <p>{@code this} guards all state.
 */
final class Connections implements AutoCloseable {
    private static final Duration HEAD_START = Duration.ofMillis(100);

    /** A head start may use up only this part of a short time limit. */
    private static final int HEAD_START_DIVISOR = 10;

    /** After this long without a first connection, a call that may wait much longer says why. */
    private static final Duration SILENT_WAIT = Duration.ofSeconds(3);

    /** A call that has less time left soon fails, and names the cause then. */
    private static final Duration LONG_WAIT = Duration.ofSeconds(15);

    private final List<Member> members = new ArrayList<>();
    private final Dialers dialers;
    private final ClientLog log;
    private final boolean secure;

    /**
     * The member that gets the head start. It is random: if it were always the first, every command
     * would fail while that member is cut off from the others.
     */
    private final int favorite;

    private int turn;
    private boolean dialedAny;
    private boolean closed;
    private boolean failsFast;
    private @Nullable DialException problem;

    /** Whether a connection was made, or the user has been told why not. */
    private boolean explained;

    private static final class Member {
        final Endpoint endpoint;
        @Nullable BlockingConnection connection;
        boolean dialling;

        /** The {@code nanoTime} at which dialing last ended; null if it never has. */
        @Nullable Long dialedAt;

        Member(Endpoint endpoint) {
            this.endpoint = endpoint;
        }

        boolean isOpen() {
            return connection != null && connection.isOpen();
        }

        boolean isLost() {
            return !dialling && !isOpen();
        }

        /** Whether it may be dialed although other members take the calls. */
        boolean isDue() {
            return dialedAt == null
                    || TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - dialedAt)
                            >= Retries.redialMillis(true, 0);
        }
    }

    Connections(List<Endpoint> endpoints, Dialers dialers, ClientLog log) {
        this.log = log;
        for (Endpoint endpoint : endpoints) {
            members.add(new Member(endpoint));
        }
        this.dialers = dialers;
        secure = dialers.current().tls() != null;
        favorite = ThreadLocalRandom.current().nextInt(members.size());
    }

    /**
     * Returns an open connection, and waits for one if necessary.
     *
     * @throws RpcException if there is none by the deadline
     */
    BlockingConnection next(Deadline deadline) {
        BlockingConnection connection = current(deadline);
        Deadline silence = Deadline.in(SILENT_WAIT);
        for (int pauses = 0; connection == null; pauses++) {
            if (silence.passed()) {
                explainWait(deadline);
            }
            dialLost(deadline);
            connection = awaitOpen(pauses, deadline);
        }
        return connection;
    }

    /** With a time limit, a member that isn't there may be about to start, which is no news. */
    private synchronized void explainWait(Deadline deadline) {
        if (!explained
                && problem != null
                && (problem.isAboutTls() || deadline.equals(Deadline.NEVER))
                && deadline.leftNanos() > LONG_WAIT.toNanos()) {
            explained = true;
            log.waiting(problem);
        }
    }

    /** Returns a connection for one request. Without TLS, dialing all members at once is cheap. */
    BlockingConnection nextForCall(Deadline deadline) {
        return secure ? nextWithHeadStart(favorite, deadline) : next(deadline);
    }

    /**
     * Like {@link #next}, but the first call dials one member alone. The others are dialed as soon
     * as that fails, when it has been waited for too long, or when another call begins. With three
     * members and TLS, this saves a command a seventh of its CPU time.
     *
     * @param first the index of that member
     */
    BlockingConnection nextWithHeadStart(int first, Deadline deadline) {
        BlockingConnection connection = dialAlone(first, deadline);
        return connection == null ? next(deadline) : connection;
    }

    private synchronized @Nullable BlockingConnection dialAlone(int first, Deadline deadline) {
        if (dialedAny || closed || members.size() == 1) {
            return null;
        }
        Member member = members.get(first);
        turn = (first + 1) % members.size();
        // Both limits share a clock, so this side's computing doesn't use up the head start.
        Deadline limit = deadline.atMost(Dialer.LONGEST);
        Duration share = Duration.ofNanos(limit.leftNanos() / HEAD_START_DIVISOR);
        Deadline headStart = limit.atMost(HEAD_START).atMost(share);
        dialInBackground(member, limit);
        while (member.dialling && !closed && !headStart.passed()) {
            await(headStart.leftNanos(), headStart);
        }
        return member.isOpen() ? member.connection : null;
    }

    synchronized void failFast() {
        failsFast = true;
    }

    /** The open connection whose turn it is. If there is one, lost members are dialed meanwhile. */
    private synchronized @Nullable BlockingConnection current(Deadline deadline) {
        if (closed) {
            throw new RpcException(Code.CANCELED, "context canceled");
        }
        for (int tried = 0; tried < members.size(); tried++) {
            Member member = members.get(turn);
            turn = (turn + 1) % members.size();
            if (member.isOpen()) {
                dialSpares(deadline);
                return member.connection;
            }
        }
        return null;
    }

    private void dialSpares(Deadline deadline) {
        for (Member member : members) {
            if (member.isLost() && member.isDue()) {
                dialInBackground(member, deadline);
            }
        }
    }

    private void dialLost(Deadline deadline) {
        Member first = members.getFirst();
        synchronized (this) {
            if (members.size() > 1) {
                for (Member member : members) {
                    if (member.isLost()) {
                        dialInBackground(member, deadline);
                    }
                }
                return;
            }
            if (!first.isLost()) {
                return;
            }
            first.dialling = true;
        }
        // With a single member, connect on this thread.
        dial(first, deadline);
    }

    private void dialInBackground(Member member, Deadline deadline) {
        member.dialling = true;
        dialedAny = true;
        Deadline.Span help = deadline.helping();
        Thread.ofPlatform()
                .daemon()
                .name("etcdctl-dial")
                .start(() -> {
                    try (help) {
                        dial(member, deadline);
                    }
                });
    }

    private void dial(Member member, Deadline deadline) {
        BlockingConnection connection = null;
        try {
            connection = dialers.current().dial(member.endpoint, deadline);
        } catch (DialException e) {
            synchronized (this) {
                // An earlier error says more than a time-out. A socket can time out before the
                // deadline, whose clock stops while another thread works.
                if (problem == null || !(e.timedOut() || deadline.passed())) {
                    problem = e;
                }
            }
        } finally {
            dialed(member, connection);
        }
    }

    private synchronized void dialed(Member member, @Nullable BlockingConnection connection) {
        member.connection = connection;
        member.dialling = false;
        explained |= connection != null;
        member.dialedAt = System.nanoTime();
        if (closed && connection != null) {
            connection.close();
        }
        notifyAll();
    }

    /** Waits for a connection; returns null when it is time to dial again. */
    private synchronized @Nullable BlockingConnection awaitOpen(int pauses, Deadline deadline) {
        long began = System.nanoTime();
        while (true) {
            BlockingConnection connection = current(deadline);
            if (connection != null) {
                return connection;
            }
            if (deadline.passed() || (failsFast && members.stream().allMatch(Member::isLost))) {
                throw late();
            }
            long left =
                    TimeUnit.MILLISECONDS.toNanos(Retries.redialMillis(false, pauses))
                            - (System.nanoTime() - began);
            if (left <= 0) {
                return null;
            }
            await(Math.min(left, deadline.leftNanos()), deadline);
        }
    }

    private void await(long nanos, Deadline deadline) {
        try (var _ = deadline.waiting()) {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RpcException(Code.CANCELED, "context canceled");
        }
    }

    private RpcException late() {
        return new RpcException(
                Code.DEADLINE_EXCEEDED,
                problem == null
                        ? "context deadline exceeded"
                        : "latest balancer error: connection error: desc = \""
                                + problem.getMessage()
                                + "\"");
    }

    @Override
    public synchronized void close() {
        closed = true;
        for (Member member : members) {
            if (member.connection != null) {
                member.connection.close();
            }
        }
        notifyAll();
    }
}

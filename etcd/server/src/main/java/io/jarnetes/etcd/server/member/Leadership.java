package io.jarnetes.etcd.server.member;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.SoftState;
import io.jarnetes.etcd.raft.StateType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.boot.BootState;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.metrics.ServerMetrics;
import io.jarnetes.etcd.server.peer.Transport;
import io.jarnetes.etcd.storage.membership.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This member's knowledge of the leader: the raft status for other threads, waiting leadership
 * transfers, and the reasons for lost proposals. Any thread may call {@link #status} and {@link
 * #movingTo}; everything else belongs to the raft thread.
 */
final class Leadership {
    private static final int EXPIRE_EVERY_TICKS = 5;
    private static final int MAX_WAITS = 100;

    private final EtcdConfig.Timing timing;
    private final BootState boot;
    private final ServerMetrics metrics;
    private final Log log;
    private volatile RaftStatus status = RaftStatus.NONE;
    private volatile @Nullable Transport transport;
    private Consumer<SoftState> listener = state -> {};
    private long ticks;

    /** Whether this member has seen a leader's election, and when the last one was. */
    private boolean elected;

    private long electedNanos;

    /** While there is no leader, the time since when. */
    private long leaderlessNanos = System.nanoTime();

    private final List<LeaderWait> waits = new ArrayList<>();

    private record LeaderWait(
            long target, CompletableFuture<Void> future, long expiresAtTick, long beganNanos) {}

    Leadership(EtcdConfig.Timing timing, BootState boot, ServerMetrics metrics, Log log) {
        this.timing = timing;
        this.boot = boot;
        this.metrics = metrics;
        this.log = log;
        boot.synced().reached(boot.storage().lastIndex());
    }

    /**
     * @param onLeadership called on the raft thread when the leader or this member's role changes
     */
    void begin(Transport network, Consumer<SoftState> onLeadership) {
        transport = network;
        listener = onLeadership;
    }

    RaftStatus status() {
        return status;
    }

    /**
     * Called when the leader or this member's role changes.
     *
     * @param leaderSeen called if there is a new leader
     */
    void changed(SoftState state, HardState hard, Runnable leaderSeen) {
        RaftStatus before = status;
        publish(hard, state.lead(), state.raftState());
        if (state.lead() != before.lead()) {
            if (state.lead() != 0) {
                metrics.leaderChanges.inc();
                elected = true;
                electedNanos = System.nanoTime();
                leaderSeen.run();
            } else {
                leaderlessNanos = System.nanoTime();
            }
            metrics.hasLeader.set(state.lead() == 0 ? 0 : 1);
        }
        metrics.isLeader.set(state.raftState() == StateType.LEADER ? 1 : 0);
        take(wait -> wait.target() == state.lead()).forEach(this::moved);
        listener.accept(state);
    }

    /** Called when the end of the log or the commit index moves. */
    void publish(HardState hard) {
        publish(hard, status.lead(), status.role());
    }

    private void publish(HardState hard, long lead, StateType role) {
        long last = boot.storage().lastIndex();
        boot.synced().reached(last);
        RaftStatus was = status;
        if (was.lead() != lead
                || was.role() != role
                || was.term() != hard.term()
                || was.committed() != hard.commit()
                || was.lastIndex() != last) {
            status = new RaftStatus(lead, role, hard.term(), hard.commit(), last);
        }
    }

    void ticked(HardState hard) {
        ticks++;
        publish(hard);
    }

    /**
     * Fails proposals and leadership transfers that have waited too long. Checks only every few
     * ticks.
     */
    void expire(Proposals proposals) {
        if (ticks % EXPIRE_EVERY_TICKS == 0) {
            int failed = proposals.expire(this::timedOut);
            metrics.proposalsFailed.add(failed);
        }
        for (LeaderWait wait : take(each -> each.expiresAtTick() <= ticks)) {
            wait.future().completeExceptionally(ServerError.TIMEOUT_LEADER_TRANSFER.exception());
        }
    }

    /** Fails waiting leadership transfers, after the raft thread has ended. */
    void close(RuntimeException reason) {
        waits.forEach(wait -> wait.future().completeExceptionally(reason));
    }

    // ---- leadership transfers

    /** Logs the start of a transfer and returns the future that {@link #await} completes. */
    CompletableFuture<Void> movingTo(long target) {
        log.info(
                "leadership transfer starting",
                "local-member-id",
                Ids.hex(boot.memberId()),
                "current-leader-member-id",
                Ids.hex(status.lead()),
                "transferee-member-id",
                Ids.hex(target));
        return new CompletableFuture<>();
    }

    /**
     * Completes {@code moved} when {@code target} leads, at once if it already does, or fails it
     * after a request's time-out. This is longer than raft waits, because a slow target can still
     * win the election.
     */
    void await(long target, CompletableFuture<Void> moved) {
        long expires = ticks + timing.request().dividedBy(timing.heartbeat());
        LeaderWait wait = new LeaderWait(target, moved, expires, System.nanoTime());
        if (status.lead() == target) {
            moved(wait);
        } else if (waits.size() < MAX_WAITS) {
            waits.add(wait);
        } else {
            moved.completeExceptionally(ServerError.TOO_MANY_REQUESTS.exception());
        }
    }

    private List<LeaderWait> take(Predicate<LeaderWait> ended) {
        if (waits.isEmpty()) {
            return List.of();
        }
        List<LeaderWait> taken = waits.stream().filter(ended).toList();
        waits.removeAll(taken);
        return taken;
    }

    /**
     * Logs the end of a transfer before completing it, so that a client that has the answer also
     * finds it in the log.
     */
    private void moved(LeaderWait wait) {
        String self = Ids.hex(boot.memberId());
        log.info(
                "leadership transfer finished",
                "local-member-id",
                self,
                "old-leader-member-id",
                self,
                "new-leader-member-id",
                Ids.hex(wait.target()),
                "took",
                Duration.ofNanos(System.nanoTime() - wait.beganNanos()));
        wait.future().complete(null);
    }

    // ---- lost proposals

    /** Why a proposal was lost, as far as this member can know. Rules and texts are upstream's. */
    private RuntimeException timedOut(long beganNanos) {
        if (status.lead() == 0 && beganNanos - leaderlessNanos >= 0) {
            // Raft never took the proposal. In this case upstream reports the request's own
            // deadline.
            return ServerError.DEADLINE_EXCEEDED.exception();
        }
        long lostNanos = electedNanos - 2 * timing.election().toNanos();
        if (elected && beganNanos - lostNanos > 0 && beganNanos - electedNanos < 0) {
            return ServerError.TIMEOUT_LEADER_FAIL.exception();
        }
        Transport network = transport;
        long lead = status.lead();
        if (network == null || lead == 0) {
            return ServerError.TIMEOUT.exception();
        }
        Duration waited = Duration.ofNanos(System.nanoTime() - beganNanos);
        boolean connected =
                lead == boot.memberId()
                        ? hasQuorumFor(network, waited)
                        : isConnectedFor(network, lead, waited);
        return (connected ? ServerError.TIMEOUT : ServerError.TIMEOUT_CONNECTION_LOST).exception();
    }

    private boolean hasQuorumFor(Transport network, Duration time) {
        List<Member> members = boot.stores().cluster().members();
        long connected =
                members.stream()
                        .filter(m ->
                                m.id() == boot.memberId() || isConnectedFor(network, m.id(), time))
                        .count();
        return connected >= members.size() / 2 + 1;
    }

    private static boolean isConnectedFor(Transport network, long id, Duration time) {
        Duration active = network.activeFor(id);
        return active != null && active.compareTo(time) > 0;
    }
}

package io.jarnetes.etcd.server.probe;

import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.base.probe.MemberState;
import io.jarnetes.base.probe.ProbeEvent;
import io.jarnetes.base.probe.RaftView;
import io.jarnetes.base.probe.Tap;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The faults and the observed state of one member. It outlasts the member's restarts, as a cut
 * cable would. For any thread.
 */
public final class MemberProbe {
    private final String name;
    private final Tap tap;
    private final Link peers = new Link();
    private final Link clients = new Link();
    private volatile MemberState.Run run = MemberState.Run.STARTING;
    private volatile long id;
    private volatile @Nullable RaftView view;
    private volatile @Nullable ObjLongConsumer<RaftCluster> membersListener;
    private volatile boolean skipsReconfigCheck;
    private volatile BooleanSupplier authEnabled = () -> false;
    private boolean cut;
    private Duration delay = Duration.ZERO;

    public MemberProbe(String name, Tap tap) {
        this.name = name;
        this.tap = tap;
    }

    /** For a member that nobody observes. */
    public static MemberProbe none() {
        return new MemberProbe("", new Tap());
    }

    public synchronized MemberState state() {
        boolean alive = run == MemberState.Run.RUNNING || isPaused();
        return new MemberState(name, id, run, cut, delay.toMillis(), alive ? view : null);
    }

    /** Nothing passes between this member and the others. Clients still reach it. */
    public synchronized void cut(boolean isCut) {
        if (cut != isCut) {
            report(isCut ? MemberAction.CUT : MemberAction.CONNECT);
        }
        cut = isCut;
        enter(run);
    }

    /** Delays all traffic with other members, in each direction. */
    public synchronized void delay(Duration eachWay) {
        if (!delay.equals(eachWay)) {
            report(eachWay.isZero() ? MemberAction.UNSLOW : MemberAction.SLOW);
        }
        delay = eachWay;
        enter(run);
    }

    /**
     * As with SIGSTOP, raft's clock stands still, and connections stay open but silent. Does
     * nothing unless the member runs.
     */
    public synchronized void pause() {
        if (run == MemberState.Run.RUNNING) {
            report(MemberAction.PAUSE);
            enter(MemberState.Run.PAUSED);
        }
    }

    public synchronized void unpause() {
        if (isPaused()) {
            report(MemberAction.UNPAUSE);
            enter(MemberState.Run.RUNNING);
        }
    }

    /**
     * Closes all connections without a last word. The caller must then stop the member, which
     * neither hands over its leadership nor commits its database.
     */
    public synchronized void kill() {
        if (run != MemberState.Run.STOPPED && !isKilled()) {
            report(MemberAction.KILL);
            enter(MemberState.Run.KILLED);
        }
    }

    /** To be called before each run of the member. */
    public synchronized void starting() {
        view = null;
        report(MemberAction.START);
        enter(MemberState.Run.STARTING);
    }

    /** Releases everything that the member's end would wait for. */
    public synchronized void stopping() {
        authEnabled = () -> false;
        if (run != MemberState.Run.STOPPED && !isKilled()) {
            report(MemberAction.STOP);
            enter(MemberState.Run.STOPPED);
        }
    }

    /** Comes before the change, so that it precedes all its effects. */
    private void report(MemberAction action) {
        tap.emit(new ProbeEvent.Fault(System.nanoTime(), name, action));
    }

    private synchronized void enter(MemberState.Run next) {
        run = next;
        Link.Mode mode =
                switch (next) {
                    case KILLED -> Link.Mode.CLOSED;
                    case PAUSED -> Link.Mode.HELD;
                    case STARTING, RUNNING, STOPPED -> Link.Mode.OPEN;
                };
        Link.Mode whenCut =
                next == MemberState.Run.STOPPED || isKilled() ? Link.Mode.CLOSED : Link.Mode.HELD;
        clients.set(mode, Duration.ZERO);
        peers.set(cut ? whenCut : mode, delay);
        notifyAll();
    }

    /**
     * @param listener gets the members and the applied index when the member starts, and then on
     *     its apply thread after each change, before this member answers the client. A member that
     *     is being removed may answer before any listener is called
     */
    public void followMembers(ObjLongConsumer<RaftCluster> listener) {
        membersListener = listener;
    }

    /** While this is on, the member acts as with {@code --strict-reconfig-check=false}. */
    public void skipReconfigCheck(boolean skip) {
        skipsReconfigCheck = skip;
    }

    /** False unless the member runs. */
    public boolean isAuthEnabled() {
        return authEnabled.getAsBoolean();
    }

    // The member's side

    public void reportAuth(BooleanSupplier enabled) {
        authEnabled = enabled;
    }

    public boolean skipsReconfigCheck() {
        return skipsReconfigCheck;
    }

    public boolean followsMembers() {
        return membersListener != null;
    }

    public void membersChanged(RaftCluster cluster, long index) {
        ObjLongConsumer<RaftCluster> listener = membersListener;
        if (listener != null) {
            listener.accept(cluster, index);
        }
    }

    public boolean isKilled() {
        return run == MemberState.Run.KILLED;
    }

    /** To be called on its event loop, before the connection has any handlers. */
    public void peerConnected(Channel channel) {
        peers.add(channel);
    }

    /** To be called on its event loop, before the connection has any handlers. */
    public void clientConnected(Channel channel) {
        clients.add(channel);
    }

    public boolean isObserved() {
        return tap.isOn();
    }

    public void proposed(long requestId) {
        if (isObserved()) {
            emit(new ProbeEvent.Proposed(System.nanoTime(), name, requestId));
        }
    }

    public void delivered(long revision) {
        emit(new ProbeEvent.Delivered(System.nanoTime(), name, revision));
    }

    String name() {
        return name;
    }

    void emit(ProbeEvent event) {
        // A killed member's threads go on for a moment, but nobody hears of it.
        if (!isKilled()) {
            tap.emit(event);
        }
    }

    synchronized void started(long memberId) {
        id = memberId;
        if (run == MemberState.Run.STARTING) {
            enter(MemberState.Run.RUNNING);
        }
    }

    void publish(RaftView latest) {
        view = latest;
    }

    boolean isPaused() {
        return run == MemberState.Run.PAUSED;
    }

    synchronized void awaitUnpaused() {
        try {
            while (isPaused()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

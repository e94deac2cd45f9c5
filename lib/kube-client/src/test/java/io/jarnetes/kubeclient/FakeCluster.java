package io.jarnetes.kubeclient;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A {@link FakeApiServer} and a time that stands still, for real controllers, schedulers and nodes
 * on their own threads. A test changes objects, lets the cluster {@link #settle}, and asserts what
 * has happened and what hasn't. The time moves only while everything is at rest.
 */
public class FakeCluster implements AutoCloseable {
    public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private static final int MAX_ROUNDS = 1_000;

    private final ManualClock wall = new ManualClock(START);
    private final ServerTime time = new ServerTime(wall, () -> 0);
    private final FakeStore store;
    private final FakeApiServer server;
    private final Supervisor supervisor;
    private final Settler settler;

    /**
     * @param seed for generated names
     * @param served the resources that discovery lists
     */
    public FakeCluster(long seed, List<Resource> served) {
        store = new FakeStore(time.clock(), seed);
        server = new FakeApiServer(store, served);
        supervisor = new Supervisor(Log.none(), store::failed);
        settler = new Settler(server);
        settler.follow(supervisor);
    }

    public FakeStore store() {
        return store;
    }

    public FakeApiServer server() {
        return server;
    }

    /** For the tested code. Tests move it with {@link #advance}. */
    public ServerTime time() {
        return time;
    }

    /** For the tested code: its work is waited for, and its fatal errors fail the test. */
    public Supervisor supervisor() {
        return supervisor;
    }

    /** Waits for the work of a program that has its own supervisor, too. */
    public void follow(Supervisor program) {
        settler.follow(program);
    }

    /**
     * Returns when no request is in flight, all watch events that aren't held back are handled, no
     * queue has work, no timer is due, and no task runs. Failed work is tried again without its
     * backoff, until it succeeds or has failed twenty times. The time doesn't move.
     *
     * @throws AssertionError with the name of a queue that never comes to rest, or the first of
     *     {@link FakeStore#check}
     */
    public void settle() {
        settler.settle();
        store.check();
    }

    /** Settles, moves all clocks forward in one leap, and settles again. */
    public void advance(Duration by) {
        settle();
        // The programs' own preparations run before this one, and may have started new work.
        try (var _ = time.beforeAdvance(this::settle)) {
            time.advance(by);
        }
        settle();
    }

    /** Sets only the time of day forward or back, as an administrator could, while at rest. */
    public void shiftWallClock(Duration by) {
        settle();
        wall.advance(by);
    }

    /**
     * Settles and asserts the condition. The condition may write too, as a kubelet would: then both
     * are repeated until it writes no more. It holds the lock of the store, so that what it has
     * read is still true when it writes.
     */
    public void until(String what, BooleanSupplier condition) {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            settle();
            synchronized (store) {
                long revision = store.revision();
                boolean holds = condition.getAsBoolean();
                if (store.revision() == revision) {
                    if (holds) {
                        return;
                    }
                    throw new AssertionError("everything is at rest, without " + what);
                }
            }
        }
        throw new AssertionError("still writing after " + MAX_ROUNDS + " rounds, for " + what);
    }

    @Override
    public void close() {
        server.close();
    }
}

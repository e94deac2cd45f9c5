package io.jarnetes.etcd.server.driver;

import java.util.Queue;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * What the raft thread does each time it wakes: the waiting tasks, a tick if one is due, and then
 * the work that results. So all input that arrived while the disk was busy shares the next write.
 */
public final class RaftRounds {
    private static final int MAX_TASKS_A_ROUND = 4096;

    private final RaftDriver driver;
    private final ReadIndexer reads;
    private final LongSupplier clock;
    private final long tickPeriod;
    private final LongConsumer onTick;
    private volatile long applied;

    /**
     * @param clock a clock like {@link System#nanoTime}; all times here are in its unit
     * @param onTick called after each tick, with the time by which that was late
     */
    public RaftRounds(
            RaftDriver driver,
            ReadIndexer reads,
            LongSupplier clock,
            long tickPeriod,
            LongConsumer onTick) {
        this.driver = driver;
        this.reads = reads;
        this.clock = clock;
        this.tickPeriod = tickPeriod;
        this.onTick = onTick;
    }

    /** Notes the applied index, which the next round uses. Any thread may call this. */
    public void applied(long index) {
        applied = index;
    }

    /** The time of the first tick, for a thread that starts now. */
    public long firstTick() {
        return clock.getAsLong() + tickPeriod;
    }

    /**
     * Runs one round, which may leave tasks in the inbox.
     *
     * @param nextTick the result of the last round, or of {@link #firstTick}
     * @return the time of the next tick
     */
    public long run(Queue<Runnable> inbox, long nextTick) {
        Runnable task = inbox.poll();
        for (int i = 1; task != null; i++) {
            task.run();
            task = i < MAX_TASKS_A_ROUND ? inbox.poll() : null;
        }
        long next = tickIfDue(nextTick);
        driver.appliedTo(applied);
        reads.poll();
        driver.process();
        return next;
    }

    private long tickIfDue(long due) {
        long late = clock.getAsLong() - due;
        if (late < 0) {
            return due;
        }
        driver.tick();
        reads.tick();
        onTick.accept(late);
        // Missed ticks aren't caught up on, as with Go's ticker.
        return late < tickPeriod ? due + tickPeriod : clock.getAsLong() + tickPeriod;
    }
}

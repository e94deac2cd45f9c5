package io.jarnetes.base;

import java.lang.management.ManagementFactory;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;

/**
 * Adds carrier threads while virtual threads get no turn, and removes them afterwards.
 *
 * <p>The JVM has one carrier for each processor, and never takes it from a virtual thread that
 * computes. A carrier also prefers the threads that it has woken itself, so two that keep waking
 * each other hold it for good. A few slow requests would thus stop all others. Carriers are
 * platform threads, which the operating system does preempt, so with enough of them everybody gets
 * a share.
 *
 * <p>Used by a single thread.
 */
final class Carriers {

    /** The JVM's own default for the most carriers. */
    private static final int MOST = 256;

    private final Executor virtual;
    private final IntConsumer wake;
    private final Supplier<VirtualThreadSchedulerMXBean> loader;
    private final int most;

    /** Loaded on first need, because its classes would slow down every start. */
    private @Nullable VirtualThreadSchedulerMXBean scheduler;

    private volatile boolean probeRan = true;
    private int lateRounds;
    private int added;

    /**
     * @param wake makes the scheduler start that many of the carriers that it may have
     */
    Carriers(
            Executor virtual,
            IntConsumer wake,
            Supplier<VirtualThreadSchedulerMXBean> loader,
            int most) {
        this.virtual = virtual;
        this.wake = wake;
        this.loader = loader;
        this.most = most;
    }

    static Carriers ofThisJvm() {
        return new Carriers(
                Thread::startVirtualThread,
                Carriers::wakeFromANewThread,
                () -> ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class),
                Integer.getInteger("jdk.virtualThreadScheduler.maxPoolSize", MOST));
    }

    /** One round: acts on whether the virtual thread of an earlier round has run. */
    void adjust() {
        if (probeRan) {
            lateRounds = 0;
            shrink();
            probeRan = false;
            virtual.execute(() -> probeRan = true);
        } else {
            grow(++lateRounds);
        }
    }

    private void grow(int wanted) {
        int now = scheduler().getParallelism();
        int more = Math.min(wanted, most - now);
        if (more > 0) {
            scheduler().setParallelism(now + more);
            added += more;
        }
        if (scheduler().getMountedVirtualThreadCount() < now + more) {
            wake.accept(Math.max(1, more));
        }
    }

    /**
     * Gives the scheduler empty tasks, because it starts a carrier only when a task enters an empty
     * queue. Each platform thread always uses the same queue, and the watchdog's holds its probe,
     * so a new thread hands them in.
     */
    private static void wakeFromANewThread(int carriers) {
        Thread.ofPlatform()
                .name("watchdog-wake")
                .daemon()
                .start(() -> {
                    for (int i = 0; i < carriers; i++) {
                        Thread.startVirtualThread(() -> {});
                    }
                });
    }

    /** Removes idle carriers but one: the busy ones may still be held by the same threads. */
    private void shrink() {
        if (added == 0) {
            return;
        }
        int now = scheduler().getParallelism();
        int fewer = Math.min(added, now - scheduler().getMountedVirtualThreadCount() - 1);
        if (fewer > 0) {
            scheduler().setParallelism(now - fewer);
            added -= fewer;
        }
    }

    private VirtualThreadSchedulerMXBean scheduler() {
        if (scheduler == null) {
            scheduler = loader.get();
        }
        return scheduler;
    }
}

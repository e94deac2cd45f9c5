package io.jarnetes.tests.support;

import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Holds every carrier of virtual threads until it is closed, as work that computes would, but
 * without using a processor. Meanwhile no other virtual thread of this JVM runs.
 */
public final class BusyCarriers implements AutoCloseable {

    /** {@code base.Carriers} adds none beyond this number. */
    private static final int ALL = 256;

    private final VirtualThreadSchedulerMXBean scheduler =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    private final int before = scheduler.getParallelism();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final AtomicInteger held = new AtomicInteger();

    public BusyCarriers() {
        scheduler.setParallelism(ALL);
        try {
            for (int i = 0; i < ALL; i++) {
                Thread.startVirtualThread(() -> hold(held::incrementAndGet, released));
            }
            Eventually.until("all carriers to be held", () -> held.get() == ALL);
        } catch (AssertionError e) {
            close();
            throw e;
        }
    }

    /** Waits below a native frame, where a virtual thread can't leave its carrier. */
    public static void hold(Runnable whenHeld, CompletableFuture<Void> until) {
        StackWalker.getInstance()
                .walk(frames -> {
                    whenHeld.run();
                    return until.join();
                });
    }

    @Override
    public void close() {
        released.complete(null);
        scheduler.setParallelism(before);
    }
}

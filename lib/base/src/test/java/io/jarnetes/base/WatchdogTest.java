package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.BusyCarriers;
import io.jarnetes.tests.support.Eventually;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.ObjectName;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;

class WatchdogTest {
    private final VirtualThreadSchedulerMXBean scheduler =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);

    @Test
    void virtualThreadsRunBesideMoreSlowOnesThanThereAreCarriers() {
        Watchdog.start();
        int slow = scheduler.getParallelism() + 2;
        AtomicInteger running = new AtomicInteger();
        CompletableFuture<Void> over = new CompletableFuture<>();
        try {
            for (int i = 0; i < slow; i++) {
                Thread.startVirtualThread(() -> BusyCarriers.hold(running::incrementAndGet, over));
            }
            Eventually.until("all slow threads to run", () -> running.get() == slow);
            Thread quick = Thread.startVirtualThread(() -> {});
            Eventually.until("a quick thread to end", () -> !quick.isAlive());
        } finally {
            over.complete(null);
        }
        Eventually.until("the added carriers to go", () -> scheduler.getParallelism() < slow);
    }

    @Test
    void carriersAreAddedUpToTheLimitAndOnlyWhileTheProbeWaits() {
        FakeScheduler fake = new FakeScheduler();
        List<Runnable> queued = new ArrayList<>();
        List<Integer> woken = new ArrayList<>();
        Carriers carriers = new Carriers(queued::add, woken::add, () -> fake, 10);
        List<Integer> sizes = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            carriers.adjust();
            sizes.add(fake.parallelism);
        }
        assertThat(sizes).containsExactly(2, 3, 5, 8, 10, 10);
        // A wake-up can get lost, so they go on at the limit while carriers are unused.
        assertThat(woken).containsExactly(1, 2, 3, 2, 1);

        fake.mounted = 4;
        queued.forEach(Runnable::run);
        carriers.adjust();
        assertThat(fake.parallelism).isEqualTo(5);

        fake.mounted = 0;
        queued.forEach(Runnable::run);
        carriers.adjust();
        assertThat(fake.parallelism).isEqualTo(2);
    }

    @Test
    void aPauseCountsAsOneStep() {
        AtomicLong millis = new AtomicLong();
        InstantSource clock =
                new AwakeClock(() -> Instant.ofEpochMilli(millis.get()), Duration.ofSeconds(1));
        millis.addAndGet(200);
        assertThat(clock.millis()).isEqualTo(200);
        millis.addAndGet(120_000);
        assertThat(clock.millis()).isEqualTo(1_200);
        millis.addAndGet(200);
        assertThat(clock.millis()).isEqualTo(1_400);
    }

    private static final class FakeScheduler implements VirtualThreadSchedulerMXBean {
        int parallelism = 2;
        int mounted;

        @Override
        public int getParallelism() {
            return parallelism;
        }

        @Override
        public void setParallelism(int size) {
            parallelism = size;
        }

        @Override
        public int getPoolSize() {
            return parallelism;
        }

        @Override
        public int getMountedVirtualThreadCount() {
            return mounted;
        }

        @Override
        public long getQueuedVirtualThreadCount() {
            return 0;
        }

        @Override
        public ObjectName getObjectName() {
            return ObjectName.WILDCARD;
        }
    }
}

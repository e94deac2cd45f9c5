package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class UrgentExecutorTest {
    private final List<Runnable> ordinary = new ArrayList<>();
    @AutoClose private final UrgentExecutor urgent = new UrgentExecutor("urgent", ordinary::add);
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final AtomicInteger runs = new AtomicInteger();

    private void flood(int tasks) {
        for (int i = 0; i < tasks; i++) {
            urgent.execute(() -> {
                threads.add(Thread.currentThread());
                over.join();
                runs.incrementAndGet();
            });
        }
    }

    @Test
    void aBurstNeedsNoOtherThreadsThanItsFew() {
        flood(1_000);
        over.complete(null);
        Eventually.until("all tasks", () -> runs.get() == 1_000);
        assertThat(threads).hasSize(UrgentExecutor.THREADS).noneMatch(Thread::isVirtual);
        ordinary.forEach(Runnable::run);
        assertThat(runs).hasValue(1_000);
    }

    @Test
    void tasksThatBlockDoNotHoldUpTheNext() {
        for (int tasks : List.of(UrgentExecutor.THREADS, 10_000)) {
            flood(tasks);
            AtomicBoolean ran = new AtomicBoolean();
            urgent.execute(() -> ran.set(true));
            ordinary.getLast().run();
            assertThat(ran).isTrue();
        }
        over.complete(null);
    }
}

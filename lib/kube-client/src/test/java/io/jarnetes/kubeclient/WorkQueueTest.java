package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Scrape;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WorkQueueTest {

    private final AtomicLong nanos = new AtomicLong();
    private final WorkQueue<String> queue = new WorkQueue<>(nanos::get);

    @Test
    void metricsCountItemsAndTheirWaits() throws InterruptedException {
        Metrics metrics = new Metrics();
        queue.measure(metrics, "q");
        queue.add("a");
        queue.add("a");
        queue.addAfter("b", Duration.ofSeconds(2));
        assertThat(new Scrape(metrics.text()).sum("workqueue_depth", "name=q")).isEqualTo(1);
        nanos.addAndGet(Duration.ofSeconds(5).toNanos());
        assertThat(new Scrape(metrics.text()).sum("workqueue_depth", "name=q")).isEqualTo(2);
        assertThat(queue.take()).isEqualTo("a");
        assertThat(queue.take()).isEqualTo("b");
        queue.add("a");

        Scrape after = new Scrape(metrics.text());
        assertThat(after.sum("workqueue_adds_total", "name=q")).isEqualTo(3);
        assertThat(after.sum("workqueue_depth", "name=q")).isEqualTo(1);
        // The delay of b is no wait.
        assertThat(after.sum("workqueue_queue_duration_seconds_sum")).isEqualTo(5 + 3);
        assertThat(after.sum("workqueue_queue_duration_seconds_bucket", "le=1")).isZero();
        assertThat(after.sum("workqueue_queue_duration_seconds_bucket", "le=10")).isEqualTo(2);
    }

    @Test
    void aWaitingItemIsQueuedOnlyOnce() throws InterruptedException {
        queue.add("a");
        queue.add("b");
        queue.add("a");
        assertThat(queue.take()).isEqualTo("a");
        assertThat(queue.take()).isEqualTo("b");
        assertThat(queue.size()).isZero();
    }

    @Test
    void anItemAddedDuringItsProcessingIsQueuedAgainAfterDone() throws InterruptedException {
        queue.add("a");
        assertThat(queue.take()).isEqualTo("a");
        queue.add("a");
        assertThat(queue.size()).isZero();
        queue.done("a");
        assertThat(queue.take()).isEqualTo("a");
    }

    @Test
    void theQueueIsIdleOnlyAfterTheLastTry() throws InterruptedException {
        queue.addAfter("periodic", Duration.ofMinutes(1));
        assertThat(queue.idle()).isTrue();
        queue.add("a");
        assertThat(queue.idle()).isFalse();
        assertThat(queue.take()).isEqualTo("a");
        assertThat(queue.idle()).isFalse();
        queue.addRateLimited("a");
        queue.done("a");
        assertThat(queue.idle()).isFalse();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        assertThat(queue.take()).isEqualTo("a");
        queue.forget("a");
        queue.done("a");
        assertThat(queue.idle()).isTrue();
    }

    @Test
    void failuresAreRetriedWithGrowingDelays() throws InterruptedException {
        for (int i = 0; i < 3; i++) {
            queue.addRateLimited("a");
            nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(5L << i));
            assertThat(queue.take()).isEqualTo("a");
            queue.done("a");
        }
        assertThat(queue.failures("a")).isEqualTo(3);
        queue.forget("a");
        assertThat(queue.failures("a")).isZero();
    }

    /** Otherwise, whoever waits for an hour to pass would sleep on although the clock was moved. */
    @Test
    void movingTheClockWakesWaitingThreads() throws InterruptedException {
        queue.addAfter("a", Duration.ofHours(1));
        BlockingQueue<String> taken = new ArrayBlockingQueue<>(1);
        Thread waiting =
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                taken.add(String.valueOf(queue.take()));
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                            }
                        });
        Eventually.until(
                "the thread to wait", () -> waiting.getState() == Thread.State.TIMED_WAITING);
        nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
        queue.clockMoved();
        assertThat(taken.poll(30, TimeUnit.SECONDS)).isEqualTo("a");
    }

    @Test
    void theShortestDelayCounts() throws InterruptedException {
        queue.addAfter("a", Duration.ofSeconds(10));
        queue.addAfter("a", Duration.ofSeconds(1));
        queue.addAfter("a", Duration.ofSeconds(5));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        assertThat(queue.take()).isEqualTo("a");
        queue.done("a");
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(20));
        queue.add("b");
        assertThat(queue.take()).isEqualTo("b");
    }

    @Test
    void closingReturnsNullToWaitingThreads() throws InterruptedException {
        Thread closer = Thread.ofVirtual().start(queue::close);
        assertThat(queue.take()).isNull();
        closer.join();
    }

    @Test
    void aDelayOfCenturiesIsNeverDue() {
        WorkQueue<String> patient = new WorkQueue<>(() -> 0);
        patient.addAfter("a", Duration.ofSeconds(Long.MAX_VALUE));
        assertThat(patient.state("queue").busy()).isFalse();
    }
}

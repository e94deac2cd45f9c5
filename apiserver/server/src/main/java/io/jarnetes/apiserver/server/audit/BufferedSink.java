package io.jarnetes.apiserver.server.audit;

import io.jarnetes.base.log.Log;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Mode {@code batch}: requests don't wait; their events are collected and written together. When
 * the buffer is full, events are dropped, and that is logged.
 *
 * <p>Threads: one collects the events, and each batch is written by its own.
 */
public final class BufferedSink implements AuditSink {

    /** How long closing waits for events that aren't written yet. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** How many events may be with writers, unless the buffer is larger. */
    static final int MAX_WRITING_EVENTS = 10_000;

    private final AtomicInteger writing = new AtomicInteger();
    private final AuditSink sink;
    private final Settings settings;
    private final BlockingQueue<AuditEvent> queue;
    private final ExecutorService writers;
    private final Thread collector;
    private final AuditMetrics metrics;
    private final Log log;
    private volatile boolean closed;

    /**
     * @param bufferSize how many events may wait
     * @param maxWait how long an event waits at most for others to join its batch
     * @param batchesPerSecond on average; 0 for no limit
     * @param burst how many batches may be sent at once after a pause
     */
    public record Settings(
            int bufferSize, int maxBatch, Duration maxWait, double batchesPerSecond, int burst) {}

    public BufferedSink(AuditSink sink, Settings settings, AuditMetrics metrics, Log log) {
        this.sink = sink;
        this.settings = settings;
        this.metrics = metrics;
        this.log = log;
        this.queue = new ArrayBlockingQueue<>(settings.bufferSize);
        this.writers = Executors.newVirtualThreadPerTaskExecutor();
        this.collector = Thread.ofVirtual().name("audit-batches").start(this::collect);
    }

    @Override
    public boolean write(List<AuditEvent> events) {
        int kept = 0;
        while (kept < events.size() && !closed && queue.offer(events.get(kept))) {
            kept++;
        }
        if (kept < events.size()) {
            metrics.lost("buffered", events.size() - kept, "audit buffer queue blocked");
        }
        return true;
    }

    private void collect() {
        double tokens = settings.burst;
        long last = System.nanoTime();
        while (true) {
            List<AuditEvent> batch = batch();
            if (batch.isEmpty()) {
                if (closed) {
                    return;
                }
                continue;
            }
            // A token bucket: it refills at the average rate, and each batch takes one token.
            if (settings.batchesPerSecond > 0) {
                long now = System.nanoTime();
                tokens =
                        Math.min(
                                settings.burst,
                                tokens + (now - last) * settings.batchesPerSecond / 1e9);
                last = now;
                if (tokens < 1) {
                    pause((long) ((1 - tokens) * 1e9 / settings.batchesPerSecond));
                }
                tokens--;
            }
            send(batch);
        }
    }

    /** While a webhook is down, each batch is tried for over a minute, so they would pile up. */
    private void send(List<AuditEvent> batch) {
        if (writing.get() >= Math.max(MAX_WRITING_EVENTS, settings.bufferSize)) {
            metrics.lost("buffered", batch.size(), "too many audit events are still being sent");
            return;
        }
        writing.addAndGet(batch.size());
        writers.execute(() -> {
            try {
                sink.write(batch);
            } finally {
                writing.addAndGet(-batch.size());
            }
        });
    }

    private static void pause(long nanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException e) {
            // The sink is being closed, and then the rate no longer matters.
            return;
        }
    }

    /**
     * The next batch: a full one, or the events that came within the time, or those left at the
     * end.
     */
    private List<AuditEvent> batch() {
        List<AuditEvent> batch = new ArrayList<>();
        try {
            if (!closed) {
                AuditEvent first = queue.poll(settings.maxWait.toNanos(), TimeUnit.NANOSECONDS);
                if (first == null) {
                    return batch;
                }
                batch.add(first);
            }
            long end = System.nanoTime() + settings.maxWait.toNanos();
            while (batch.size() < settings.maxBatch && !closed) {
                AuditEvent next = queue.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (next == null) {
                    return batch;
                }
                batch.add(next);
            }
        } catch (InterruptedException e) {
            // Closed: events that are waiting are written at once.
            closed = true;
        }
        queue.drainTo(batch, settings.maxBatch - batch.size());
        return batch;
    }

    @Override
    public void close() {
        closed = true;
        collector.interrupt();
        try {
            collector.join(PATIENCE);
            writers.shutdown();
            if (!writers.awaitTermination(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                log.error("audit events were lost, because they could not be written in time");
                writers.shutdownNow();
            }
        } catch (InterruptedException e) {
            writers.shutdownNow();
            Thread.currentThread().interrupt();
        }
        sink.close();
    }
}

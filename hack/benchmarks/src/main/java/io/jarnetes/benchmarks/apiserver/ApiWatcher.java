package io.jarnetes.benchmarks.apiserver;

import io.jarnetes.benchmarks.measure.Histogram;
import io.netty.buffer.ByteBuf;
import io.netty.util.ByteProcessor;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Reads the response to one watch: first the existing objects, then the changes. Each change
 * contains the time at which it was sent. The watcher finds that time in the raw bytes.
 */
final class ApiWatcher implements ApiConnection.Answer, ByteProcessor {
    /** Stands before the time at which a change was sent, which has {@link #DIGITS} digits. */
    static final String MARK = "sent-at-";

    static final int DIGITS = 19;

    private static final byte[] MARK_BYTES = MARK.getBytes(StandardCharsets.US_ASCII);

    /** Enough for the Status with which a server ends a watch. */
    private static final int KEPT_BYTES = 300;

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch finished = new CountDownLatch(1);
    private final Histogram latencies;
    private final int changes;

    // Written on the connection's event loop; other threads read them only after waiting.
    private int existing;
    private int delivered;
    private int status;
    private String lastData = "";

    private int matched;
    private int digits;
    private long time;
    private long now;

    ApiWatcher(Histogram latencies, int existing, int changes) {
        this.latencies = latencies;
        this.existing = existing;
        this.changes = changes;
    }

    /** Waits for the existing objects or the end of the watch; returns false after a time-out. */
    boolean awaitBeginning(long nanos) throws InterruptedException {
        return begun.await(nanos, TimeUnit.NANOSECONDS);
    }

    /** Waits for all changes or the end of the watch; returns false after a time-out. */
    boolean awaitChanges(long nanos) throws InterruptedException {
        return finished.await(nanos, TimeUnit.NANOSECONDS);
    }

    /** After {@link #awaitBeginning}: whether the watch ended before all existing objects came. */
    boolean refused() {
        return existing > 0;
    }

    /** The HTTP status of a refused watch, and the readable parts of the last data. */
    String refusal() {
        return "status " + status + ": " + lastData.replaceAll("[^ -~]+", " ").strip();
    }

    /** After {@link #awaitChanges}: how many came. */
    int delivered() {
        return delivered;
    }

    @Override
    public void data(ByteBuf part) {
        now = System.nanoTime();
        if (existing > 0 && part.isReadable()) {
            int length = Math.min(KEPT_BYTES, part.readableBytes());
            lastData =
                    part.toString(part.writerIndex() - length, length, StandardCharsets.US_ASCII);
        }
        part.forEachByte(this);
    }

    /** An event may begin and end anywhere in the data that arrives. */
    @Override
    public boolean process(byte each) {
        if (matched < MARK_BYTES.length) {
            boolean next = each == MARK_BYTES[matched];
            // The mark's first character occurs only once in the mark, so a mismatch needs no
            // other restart position.
            matched = next ? matched + 1 : each == MARK_BYTES[0] ? 1 : 0;
            return true;
        }
        time = time * 10 + each - '0';
        if (++digits == DIGITS) {
            event(time);
            matched = 0;
            digits = 0;
            time = 0;
        }
        return true;
    }

    private void event(long sentAt) {
        if (existing > 0) {
            if (--existing == 0) {
                begun.countDown();
            }
        } else {
            latencies.add(now - sentAt);
            if (++delivered == changes) {
                finished.countDown();
            }
        }
    }

    @Override
    public void end(int status) {
        this.status = status;
        begun.countDown();
        finished.countDown();
    }
}

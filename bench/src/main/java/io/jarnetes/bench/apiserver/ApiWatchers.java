package io.jarnetes.bench.apiserver;

import io.jarnetes.bench.measure.Histogram;
import io.netty.buffer.ByteBuf;
import io.netty.util.ByteProcessor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Many watches of one resource on a few connections, in protobuf as Go's clients ask for it. Every
 * change contains the time at which it was sent, so that a watcher can tell how long it took to
 * arrive.
 */
final class ApiWatchers implements AutoCloseable {
    /** Stands before the time at which a change was sent, which has {@link #DIGITS} digits. */
    static final String MARK = "sent-at-";

    static final int DIGITS = 19;

    private static final byte[] MARK_BYTES = MARK.getBytes(StandardCharsets.US_ASCII);
    private static final int CONNECTIONS = 10;
    private static final long WAIT_SECONDS = 60;

    private final List<ApiConnection> connections = new ArrayList<>();
    private final List<Histogram> latencies = new ArrayList<>();
    private final AtomicLong delivered = new AtomicLong();
    private final String name;
    private final CountDownLatch finished;

    private ApiWatchers(String name, int number) {
        this.name = name;
        this.finished = new CountDownLatch(number);
    }

    /**
     * Starts the watches; existing objects aren't counted.
     *
     * @param path of the collection
     * @param there how many objects it has, which each watcher receives first
     * @param changes how many changes will follow
     */
    static ApiWatchers start(ApiProcess server, String path, int number, int there, int changes)
            throws IOException, InterruptedException {
        ApiWatchers all = new ApiWatchers(server.name(), number);
        for (int i = 0; i < CONNECTIONS; i++) {
            all.connections.add(server.connect());
            // All watchers of a connection run on its event loop, so they can share a histogram.
            all.latencies.add(new Histogram());
        }
        CountDownLatch begun = new CountDownLatch(number);
        for (int i = 0; i < number; i++) {
            Watcher watcher =
                    all.new Watcher(all.latencies.get(i % CONNECTIONS), there, changes, begun);
            all.connections
                    .get(i % CONNECTIONS)
                    .send(
                            "GET",
                            path + "?watch=true",
                            "application/vnd.kubernetes.protobuf;stream=watch",
                            null,
                            watcher);
        }
        if (!begun.await(WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("watches didn't begin");
        }
        return all;
    }

    /**
     * Waits until each watcher has received all changes, or its watch has ended. Upstream ends
     * watches whose events pile up, which happens on a slow machine.
     *
     * @return how many events all watchers together have received
     */
    long await() throws InterruptedException {
        if (!finished.await(WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException(
                    finished.getCount() + " watches of " + name + " are open but miss changes");
        }
        return delivered.get();
    }

    /** How long changes took to arrive. */
    Histogram latencies() {
        return Histogram.sum(latencies);
    }

    @Override
    public void close() {
        connections.forEach(ApiConnection::close);
    }

    private final class Watcher implements ApiConnection.Answer, ByteProcessor {
        private final CountDownLatch begun;
        private final Histogram histogram;
        private int before;
        private int left;
        private int matched;
        private int digits;
        private long time;
        private long now;

        Watcher(Histogram histogram, int before, int changes, CountDownLatch begun) {
            this.histogram = histogram;
            this.before = before;
            this.left = changes;
            this.begun = begun;
        }

        @Override
        public void data(ByteBuf part) {
            now = System.nanoTime();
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
            if (before > 0) {
                before--;
                if (before == 0) {
                    begun.countDown();
                }
            } else {
                histogram.add(now - sentAt);
                delivered.incrementAndGet();
                if (--left == 0) {
                    finished.countDown();
                }
            }
        }

        @Override
        public void end(int status) {
            if (left > 0) {
                finished.countDown();
            }
        }
    }
}

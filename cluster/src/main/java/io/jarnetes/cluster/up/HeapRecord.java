package io.jarnetes.cluster.up;

import io.jarnetes.apiserver.server.capacity.Stored;
import io.jarnetes.base.Heap;
import io.jarnetes.cluster.directory.HeapFile;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.StopSignal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps the {@link HeapFile} up to date, so that a start with too small a heap can say what to set.
 * That must happen in advance: a JVM that runs out of memory ends without running our code.
 */
final class HeapRecord implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Smaller changes aren't written, so an ordinary lab has no file. */
    private static final long STEP_BYTES = 16 << 20;

    /** Less than an empty cluster needs. */
    private static final long EMPTY_BYTES = 24 << 20;

    /** How many updates the caches may take to load, during which they show too little. */
    static final int LOADING_UPDATES = 60;

    private final Path dir;
    private final LongSupplier heapBytes;
    private final Supplier<Optional<Stored>> source;
    private final StopSignal stop = new StopSignal();
    private HeapFile last;
    private int updates;
    private boolean loaded;

    /**
     * @param source is empty while no API server runs
     */
    HeapRecord(Path dir, LongSupplier heapBytes, Supplier<Optional<Stored>> source) {
        this.dir = dir;
        this.heapBytes = heapBytes;
        this.source = source;
        this.last = HeapFile.read(dir).orElse(new HeapFile(0, new Stored(0, 0)));
    }

    /**
     * Returns a warning if the heap is smaller than before, and the cluster may not fit.
     *
     * @throws UserException if it can't fit
     */
    synchronized Optional<String> check() {
        if (last.heapBytes() == 0 || heapBytes.getAsLong() >= last.heapBytes()) {
            return Optional.empty();
        }
        long heap = heapBytes.getAsLong();
        String sizes =
                "this cluster has %s MiB of objects and last ran with a heap of %s MiB, but the heap now has %s MiB"
                        .formatted(
                                Heap.mebibytes(last.stored().bytes()),
                                Heap.mebibytes(last.heapBytes()),
                                Heap.mebibytes(heap));
        String cure = "set " + Heap.setting(last.heapBytes()) + ", and start again";
        if (EMPTY_BYTES + last.stored().bytes() > heap) {
            throw new UserException("not enough memory: " + sizes + "; " + cure);
        }
        return EMPTY_BYTES + last.stored().weightBytes() > heap / 2
                ? Optional.of("Warning: " + sizes + "; if it runs out of memory, " + cure)
                : Optional.empty();
    }

    void start() {
        Thread.ofVirtual()
                .name("heap-record")
                .start(() -> {
                    do {
                        update();
                    } while (stop.pause(INTERVAL));
                });
    }

    synchronized void update() {
        if (stop.isStopped()) {
            return;
        }
        Stored now = source.get().orElse(null);
        if (now == null) {
            return;
        }
        boolean settled = ++updates > LOADING_UPDATES;
        long growth = now.weightBytes() - last.stored().weightBytes();
        loaded |= settled || growth > -STEP_BYTES;
        if (loaded && Math.abs(growth) >= STEP_BYTES) {
            // A smaller heap hasn't proved yet that it is enough.
            write(
                    new HeapFile(
                            Math.max(heapBytes.getAsLong(), settled ? 0 : last.heapBytes()), now));
        } else if (settled && last.heapBytes() > 0 && last.heapBytes() > heapBytes.getAsLong()) {
            write(new HeapFile(heapBytes.getAsLong(), now));
        }
    }

    private void write(HeapFile next) {
        try {
            next.write(dir);
            last = next;
        } catch (IOException e) {
            // The next update tries again, and etcd reports a full disk.
        }
    }

    /** Nothing is written after this, because the directory may get another owner. */
    @Override
    public synchronized void close() {
        update();
        stop.stop();
    }
}

package io.jarnetes.apiserver.server.capacity;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.capacity.HeapGauge.Level;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.base.Heap;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Refuses new objects while the heap is full. It answers 403, as a quota does: kubectl shows that
 * at once, and controllers back off. Clients would repeat a 429 or 503 without telling anyone.
 */
@Singleton
public final class MemoryGuard implements AdmissionPlugin {
    /** A start can fill a heap that is too small within a second, and should say so first. */
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private static final int ROUNDS_PER_SECOND = 10;

    /** Limits our controllers' back-off, so that they go on soon after a clean-up. */
    private static final int RETRY_SECONDS = 10;

    private final Heap heap = Heap.ofThisProcess();
    private final Storage storage;
    private final HeapGauge gauge;
    private final Supervisor supervisor;
    private final Log log;
    private volatile long growthBytes;
    private volatile boolean closed;

    @Inject
    MemoryGuard(Storage storage, Supervisor supervisor, Log log) {
        this.storage = storage;
        this.supervisor = supervisor;
        this.log = log;
        this.gauge = new HeapGauge(heap, () -> Stored.in(storage).weightBytes(), System::nanoTime);
    }

    @Override
    public String name() {
        return "MemoryGuard";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes write) {
        if (Need.isExempt(write) || gauge.follow() == Level.ROOM) {
            return;
        }
        boolean refused =
                switch (Need.of(write)) {
                    case NONE -> false;
                    case RESERVE ->
                            gauge.level() == Level.EXHAUSTED && gauge.ask() == Level.EXHAUSTED;
                    case ROOM -> gauge.ask() != Level.ROOM;
                };
        if (refused) {
            throw refusal(new GroupResource(write.group(), write.resource()));
        }
    }

    private ApiException refusal(GroupResource resource) {
        Shortage shortage = shortage(List.of());
        return ApiException.forbiddenForNow(
                resource, shortage.cause() + "; " + shortage.cure(), RETRY_SECONDS);
    }

    /** Empty while new objects are accepted. */
    public Optional<Shortage> report() {
        return gauge.ask() == Level.ROOM ? Optional.empty() : Optional.of(explained());
    }

    private Shortage explained() {
        return shortage(LargestParts.of(storage, heap.usableBytes() / 16));
    }

    private Shortage shortage(List<Shortage.Part> largest) {
        return new Shortage(gauge.liveBytes(), growthBytes, heap.sizeBytes(), largest);
    }

    /** Until {@link #close}, warns whenever the heap becomes full, even without a write. */
    public void watch(Consumer<String> warnings) {
        supervisor.thread("memory-guard", () -> follow(warnings)).start();
    }

    private void follow(Consumer<String> warnings) {
        HeapShrinker shrinker = new HeapShrinker(heap::collect);
        boolean wasFull = false;
        for (long round = 0; !closed; round++) {
            if (round % ROUNDS_PER_SECOND == 0) {
                growthBytes = PodGrowth.bytes(storage, heap.usableBytes() / 8);
                gauge.expect(growthBytes);
                shrinker.update(Stored.in(storage).weightBytes());
            }
            boolean full = gauge.follow() != Level.ROOM;
            if (full && !wasFull) {
                Shortage now = explained();
                warnings.accept(
                        "%s, so it refuses new objects. %s. To go on, %s"
                                .formatted(now.cause(), now.content(), now.cure()));
            } else if (wasFull && !full) {
                log.info("There is memory for new objects again");
            }
            wasFull = full;
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}

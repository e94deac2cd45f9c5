package io.jarnetes.console.registry;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.usage.Usage;
import io.jarnetes.backup.usage.UsageMeter;
import io.jarnetes.backup.values.Prefixes;
import io.jarnetes.backup.values.RegistryNames;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.store.HeapShare;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What fills etcd. That takes reading all of it, so all tabs share one result. */
public final class UsageRoute implements Feature {
    private static final int ROWS = 5;

    /** A larger etcd that is running is measured only when somebody asks for it. */
    private static final long UNASKED_BYTES = 64 << 20;

    /** The pause after a measurement is this many times as long as it took. */
    private static final int REST_FACTOR = 20;

    /** Most measurements end within this time, and then the page needs no second request. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final StoreReader store;
    private final StoredValues values;
    private final Mirror mirror;

    private @Nullable Usage usage;
    private @Nullable RuntimeException failure;
    private boolean running;
    private boolean large;
    private long restUntil = System.nanoTime();
    private volatile long percent;

    /**
     * @param usage the latest; null before the first
     * @param percent of the measurement that is running; null if none is
     * @param large whether it is measured only on request
     */
    record Answer(@Nullable Usage usage, @Nullable Long percent, boolean large) {}

    public UsageRoute(StoreReader store, StoredValues values, Mirror mirror) {
        this.store = store;
        this.values = values;
        this.mirror = mirror;
    }

    @Override
    public void addTo(Routes routes) {
        Reads.add(routes, "usage", this::usage);
    }

    private Answer usage(Call call) {
        return answer(mirror.awaitKeys(0).revision(), call.flag("measure"));
    }

    private synchronized Answer answer(long revision, boolean asked) {
        boolean stale = usage == null || usage.revision() != revision;
        if (!running && (asked || (stale && System.nanoTime() - restUntil >= 0))) {
            running = true;
            percent = 0;
            // Not a virtual thread: it would hold a carrier for a long time.
            Thread.ofPlatform().daemon().name("console-usage").start(() -> run(revision, asked));
            try {
                TimeUnit.NANOSECONDS.timedWait(this, PATIENCE.toNanos());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        if (usage == null && failure != null) {
            throw failure;
        }
        return new Answer(usage, running ? Long.valueOf(percent) : null, large);
    }

    private void run(long revision, boolean asked) {
        long began = System.nanoTime();
        Usage measured = null;
        RuntimeException failed = null;
        boolean tooLarge = false;
        try {
            tooLarge =
                    !(store instanceof SnapshotReader || store instanceof SalvagedStore)
                            && store.size().inUse() > UNASKED_BYTES * HeapShare.factor();
            measured = tooLarge && !asked ? null : measure(revision);
        } catch (RuntimeException e) {
            failed = e;
        } finally {
            synchronized (this) {
                usage = measured == null ? usage : measured;
                failure = failed;
                large = tooLarge;
                running = false;
                long now = System.nanoTime();
                restUntil = failed == null ? now + REST_FACTOR * (now - began) : now;
                notifyAll();
            }
        }
    }

    private Usage measure(long revision) {
        RegistryNames names =
                new RegistryNames(Prefixes.find(store, revision).getFirst(), List::of);
        UsageMeter.Progress progress =
                (done, total) -> percent = Math.min(100, 100 * done / Math.max(1, total));
        return new UsageMeter(store, values, names, _ -> true, ROWS, progress).measure(revision);
    }
}

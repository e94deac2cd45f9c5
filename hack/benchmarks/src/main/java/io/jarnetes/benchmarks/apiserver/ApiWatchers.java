package io.jarnetes.benchmarks.apiserver;

import io.jarnetes.benchmarks.measure.Histogram;
import io.jarnetes.benchmarks.measure.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Many watches of one resource on a few connections, in protobuf as Go's clients ask for it. */
final class ApiWatchers implements AutoCloseable {
    private static final int CONNECTIONS = 10;
    private static final long WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final List<ApiConnection> connections = new ArrayList<>();
    private final List<Histogram> latencies = new ArrayList<>();
    private final List<ApiWatcher> watchers = new ArrayList<>();
    private final String name;
    private final String path;
    private final int existing;
    private final int changes;
    private int refusals;

    private ApiWatchers(String name, String path, int existing, int changes) {
        this.name = name;
        this.path = path;
        this.existing = existing;
        this.changes = changes;
    }

    /**
     * Starts the watches, and waits until each has the existing objects, which aren't counted.
     *
     * @param path of the collection
     * @param existing how many objects it has
     * @param changes how many changes will follow
     */
    static ApiWatchers start(ApiProcess server, String path, int number, int existing, int changes)
            throws IOException, InterruptedException {
        ApiWatchers all = new ApiWatchers(server.name(), path, existing, changes);
        for (int i = 0; i < CONNECTIONS; i++) {
            all.connections.add(server.connect());
            // All watchers of a connection run on its event loop, so they can share a histogram.
            all.latencies.add(new Histogram());
        }
        for (int i = 0; i < number; i++) {
            all.watchers.add(all.open(i));
        }
        long deadline = System.nanoTime() + WAIT_NANOS;
        while (all.reopenRefused(deadline)) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(all.name + " keeps refusing watches");
            }
        }
        return all;
    }

    private ApiWatcher open(int index) {
        ApiWatcher watcher = new ApiWatcher(latencies.get(index % CONNECTIONS), existing, changes);
        connections
                .get(index % CONNECTIONS)
                .send(
                        "GET",
                        path + "?watch=true",
                        "application/vnd.kubernetes.protobuf;stream=watch",
                        null,
                        watcher);
        return watcher;
    }

    /** Asks again for refused watches, as an informer would. Returns whether there were any. */
    private boolean reopenRefused(long deadline) throws InterruptedException {
        int before = refusals;
        for (int i = 0; i < watchers.size(); i++) {
            ApiWatcher watcher = watchers.get(i);
            if (!watcher.awaitBeginning(deadline - System.nanoTime())) {
                throw new IllegalStateException(
                        "a watch of " + name + " is open but misses existing objects");
            }
            if (watcher.refused()) {
                if (refusals++ == 0) {
                    Progress.say(name + " refused a watch with " + watcher.refusal());
                }
                watchers.set(i, open(i));
            }
        }
        return refusals > before;
    }

    /** How often a watch had to be opened again before it began. */
    int refusals() {
        return refusals;
    }

    /**
     * Waits until each watcher has received all changes, or its watch has ended. Upstream ends
     * watches whose events pile up, which happens on a slow machine.
     *
     * @return how many events all watchers together have received
     */
    long await() throws InterruptedException {
        long deadline = System.nanoTime() + WAIT_NANOS;
        long delivered = 0;
        for (ApiWatcher watcher : watchers) {
            if (!watcher.awaitChanges(deadline - System.nanoTime())) {
                throw new IllegalStateException(
                        "a watch of " + name + " is open but misses changes");
            }
            delivered += watcher.delivered();
        }
        return delivered;
    }

    /** How long changes took to arrive. */
    Histogram latencies() {
        return Histogram.sum(latencies);
    }

    @Override
    public void close() {
        connections.forEach(ApiConnection::close);
    }
}

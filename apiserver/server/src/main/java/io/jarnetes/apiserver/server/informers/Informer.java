package io.jarnetes.apiserver.server.informers;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.storage.Lister;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.WatchEvent;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.QueueMetrics;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Follows one resource: all its objects first, then each change, for as long as it is open. If its
 * watch can't be resumed, it starts again, and the sink gets all objects once more.
 */
public final class Informer implements AutoCloseable {

    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final long RETRY_MILLIS = 200;
    private static final long POLL_NANOS = 500_000;

    private final Store store;
    private final Sink sink;
    private final QueueMetrics queue;
    private final Log log;
    private final CompletableFuture<Void> synced = new CompletableFuture<>();
    private final Thread thread;
    private volatile boolean closed;
    private volatile @Nullable ObjectWatch stream;

    /** The revision up to which the sink has all changes. */
    private volatile long delivered;

    /** Receives what an informer sees; called only by its thread. */
    public interface Sink {

        /** Parses an object. A sink may leave out what it doesn't need, except the metadata. */
        default ObjectNode read(StoredObject object) {
            return object.tree();
        }

        /**
         * Replaces everything that the sink knows by the existing objects. The keys are {@code
         * namespace/name} or {@code name}.
         */
        void replace(Map<String, ObjectNode> objects);

        /** A new or changed object. */
        void put(String key, ObjectNode object);

        /** A deleted object. */
        void remove(String key);

        /**
         * Called when no further changes are known at the moment: the time for work that is better
         * done once for many changes.
         */
        default void caughtUp() {}
    }

    /** A sink for objects that are too many to parse at once. It gets existing ones one by one. */
    public interface StreamingSink extends Sink {
        /** Forgets all objects but these, which have just been put. */
        void retain(Set<String> keys);

        @Override
        default void replace(Map<String, ObjectNode> objects) {
            objects.forEach(this::put);
            retain(objects.keySet());
        }
    }

    private Informer(Store store, Sink sink, Metrics metrics, Supervisor supervisor, Log log) {
        this.store = store;
        this.sink = sink;
        this.queue = new QueueMetrics(metrics, store.resource().toString());
        this.log = log;
        this.thread =
                Thread.ofVirtual()
                        .name("informer-" + store.resource())
                        .unstarted(supervisor.vital(this::follow));
    }

    /**
     * @param metrics report the changes that wait for the sink as a work queue
     * @param supervisor stops the server if the informer fails, because decisions that rely on it
     *     would be wrong from then on
     */
    public static Informer start(
            Store store, Sink sink, Metrics metrics, Supervisor supervisor, Log log) {
        Informer informer = new Informer(store, sink, metrics, supervisor, log);
        informer.thread.start();
        return informer;
    }

    /** Completes when the sink has received all objects once. */
    public CompletableFuture<Void> synced() {
        return synced;
    }

    /**
     * Waits until the sink has every change that is in etcd now.
     *
     * @throws ApiException if that takes too long
     */
    public void catchUp(Storage storage) {
        Lister lister = storage.lister(store.resource().group(), store.resource().resource());
        long end = System.nanoTime() + WAIT.toNanos();
        long wanted =
                lister == null
                        ? 0
                        : lister.announceChanges(
                                () -> !closed && System.nanoTime() - end < 0 && pause());
        while (delivered < wanted && !closed) {
            if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted()) {
                throw ApiException.serviceUnavailable(
                        "the server hasn't read the latest " + store.resource() + " in time");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private void follow() {
        boolean resume = false;
        while (!closed) {
            boolean beginning = !resume;
            resume = false;
            try (ObjectWatch watch = open(beginning)) {
                stream = watch;
                watch.measure(queue);
                resume = read(watch, beginning);
            } catch (InterruptedException e) {
                return;
            } catch (ApiException | StorageException e) {
                log.debug(
                        "informer lists and watches again", "resource", store.resource(), "err", e);
            } catch (RuntimeException e) {
                log.error("informer failed", "resource", store.resource(), "err", e);
            }
            if (!closed && !pause()) {
                return;
            }
        }
    }

    private ObjectWatch open(boolean beginning) {
        return store.watch(
                RequestContext.internal(""),
                beginning
                        ? new ListOptions("", "", "", "NotOlderThan", 0, "", true, true, null)
                        : new ListOptions(
                                "", "", Long.toString(delivered), "", 0, "", true, null, null));
    }

    private static boolean pause() {
        try {
            Thread.sleep(RETRY_MILLIS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns whether another watch can resume this one, which a burst of changes may end. */
    private boolean read(ObjectWatch watch, boolean withInitial) throws InterruptedException {
        Existing initial = withInitial ? new Existing() : null;
        while (!closed) {
            List<WatchEvent> events = watch.next(WAIT);
            for (WatchEvent event : events) {
                switch (event) {
                    case WatchEvent.Change change -> {
                        if (initial != null) {
                            deliver(change, initial::add);
                        } else {
                            deliver(change, object -> apply(change, object));
                        }
                    }
                    case WatchEvent.Bookmark bookmark -> {
                        if (initial != null && bookmark.initialEventsEnd()) {
                            initial.end();
                            initial = null;
                            synced.complete(null);
                        }
                    }
                    case WatchEvent.Failure failure -> throw failure.cause();
                }
            }
            if (events.isEmpty() && watch.ended()) {
                break;
            }
            if (initial == null && !events.isEmpty()) {
                sink.caughtUp();
                delivered = Math.max(delivered, revision(events.getLast()));
            }
        }
        return initial == null;
    }

    /** Passes the initial events to the sink. */
    private final class Existing {
        private final Map<String, ObjectNode> objects = new LinkedHashMap<>();
        private final Set<String> keys = new HashSet<>();

        void add(ObjectNode object) {
            String key = key(object);
            if (sink instanceof StreamingSink) {
                sink.put(key, object);
                keys.add(key);
            } else {
                objects.put(key, object);
            }
        }

        void end() {
            if (sink instanceof StreamingSink streaming) {
                streaming.retain(keys);
            } else {
                sink.replace(objects);
            }
        }
    }

    private static long revision(WatchEvent event) {
        return switch (event) {
            case WatchEvent.Change change -> change.object().revision();
            case WatchEvent.Bookmark bookmark -> bookmark.revision();
            case WatchEvent.Failure _ -> 0;
        };
    }

    /** Starting again would meet the same object, and keep all later changes from the sink. */
    private void deliver(WatchEvent.Change change, Consumer<ObjectNode> to) {
        try {
            to.accept(sink.read(change.object()));
        } catch (ApiException | StorageException e) {
            throw e;
        } catch (RuntimeException e) {
            log.error("informer skips an object", "key", change.object().key(), "err", e);
        }
    }

    private void apply(WatchEvent.Change change, ObjectNode object) {
        if (change.type() == WatchEvent.Type.DELETED) {
            sink.remove(key(object));
        } else {
            sink.put(key(object), object);
        }
    }

    /** {@code namespace/name}, or {@code name} of a cluster-scoped object. */
    public static String key(ObjectNode object) {
        String namespace = Trees.namespace(object);
        return namespace.isEmpty() ? Trees.name(object) : namespace + "/" + Trees.name(object);
    }

    @Override
    public void close() {
        closed = true;
        ObjectWatch open = stream;
        if (open != null) {
            open.close();
        }
        thread.interrupt();
    }
}

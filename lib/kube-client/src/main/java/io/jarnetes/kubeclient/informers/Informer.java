package io.jarnetes.kubeclient.informers;

import io.jarnetes.base.Activity;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubemodel.KubeObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A local copy of one resource, kept current by a list and a watch ({@link Reflector}).
 *
 * <p>Invariants: an object's resourceVersion in the copy never goes back while the watch lasts;
 * every handler sees every object as added, then updated, then deleted, in the order of the server,
 * one call at a time. The copy leaves out managedFields; an update without them keeps the server's.
 */
public final class Informer implements Activity, AutoCloseable {

    /**
     * Receives changes, on the informer's thread. It must not block: enqueue and return. It may
     * read any informer.
     */
    public interface Handler {
        void added(KubeObject object);

        void updated(KubeObject before, KubeObject after);

        /**
         * @param object its last known state
         */
        void deleted(KubeObject object);

        /** The first list is complete. Handlers that are added later don't get this call. */
        default void synced() {}

        /** A handler that only needs to know which object changed. */
        static Handler of(Consumer<KubeObject> any) {
            return of(any, before -> {});
        }

        /**
         * For objects that name what they concern: after a change, the former one is concerned too.
         */
        static Handler ofBothStates(Consumer<KubeObject> any) {
            return of(any, any);
        }

        private static Handler of(Consumer<KubeObject> any, Consumer<KubeObject> former) {
            return new Handler() {
                @Override
                public void added(KubeObject object) {
                    any.accept(object);
                }

                @Override
                public void updated(KubeObject before, KubeObject after) {
                    former.accept(before);
                    any.accept(after);
                }

                @Override
                public void deleted(KubeObject object) {
                    any.accept(object);
                }
            };
        }
    }

    private static final int CALLS_PER_TURN = 1000;
    private static final long PAUSE_NANOS = 100_000;

    private final Resource resource;
    private final Reflector reflector;
    private final Log log;
    private final Supervisor supervisor;
    private final MetadataMemory.Share memory;

    /**
     * Guards the objects. No handler runs under it, or two that read each other's would deadlock.
     */
    private final ReentrantLock lock = new ReentrantLock();

    /** Guards the handlers, and keeps their calls in order. It is taken before {@link #lock}. */
    private final ReentrantLock delivery = new ReentrantLock();

    private final Map<String, KubeObject> objects = new LinkedHashMap<>();
    private final Map<String, ObjectIndex> indexes = new HashMap<>();
    private final List<Handler> handlers = new ArrayList<>();
    private final CountDownLatch synced = new CountDownLatch(1);
    private @Nullable Thread thread;
    private volatile long reached;

    /**
     * @param path of the list, without a query
     * @param query selectors, such as {@code fieldSelector=spec.nodeName%3Dnode-0}; may be empty
     * @param parts shared by the informers of one program
     * @param supervisor ends the program if the informer can't go on
     */
    public Informer(
            ApiClient client,
            Resource resource,
            String path,
            String query,
            PartTable parts,
            Log log,
            Supervisor supervisor) {
        this(
                client,
                resource,
                path,
                query,
                Reflector.Content.OBJECTS,
                MetadataMemory.unlimited(),
                parts,
                log,
                supervisor);
    }

    private Informer(
            ApiClient client,
            Resource resource,
            String path,
            String query,
            Reflector.Content content,
            MetadataMemory.Share memory,
            PartTable parts,
            Log log,
            Supervisor supervisor) {
        this.resource = resource;
        this.memory = memory;
        this.log = log;
        this.supervisor = supervisor;
        this.reflector =
                new Reflector(client, resource, path, query, content, parts, log, new Store());
    }

    /** An informer that reads only the metadata of objects. */
    static Informer ofMetadata(
            ApiClient client,
            Resource resource,
            String path,
            MetadataMemory memory,
            PartTable parts,
            Log log,
            Supervisor supervisor) {
        return new Informer(
                client,
                resource,
                path,
                "",
                Reflector.Content.METADATA,
                memory.share(),
                parts,
                log,
                supervisor);
    }

    public Resource resource() {
        return resource;
    }

    /** The path and the selectors of what is watched. */
    public String address() {
        return reflector.address();
    }

    /**
     * Busy until the watch is open. The steps are the resourceVersion that all handlers are done
     * with; only the server knows whether newer events are on their way.
     */
    @Override
    public State state() {
        return new State(
                "informer " + address(), !reflector.watching(), number(reflector.delivered()));
    }

    /**
     * Whether the handlers have yet to see the changes up to a revision. An informer that fails,
     * say because its CRD is gone, may never see them, and doesn't count as behind.
     */
    public boolean behind(long revision) {
        return number(reflector.delivered()) < revision && !reflector.failing();
    }

    public boolean watching() {
        return reflector.watching();
    }

    /** Tries again at once if it has failed, for a caller who knows that the server is back. */
    public void reconnect() {
        reflector.reconnect();
    }

    /** Begins to list and watch; further calls have no effect. */
    public Informer start() {
        lock.lock();
        try {
            if (thread == null) {
                supervisor.track(this);
                thread =
                        Thread.ofVirtual()
                                .name("informer-" + resource.plural())
                                .start(supervisor.vital(this::follow));
            }
        } finally {
            lock.unlock();
        }
        return this;
    }

    private void follow() {
        try {
            reflector.run();
        } finally {
            memory.release();
        }
    }

    /**
     * Adds a handler. Objects that are known already are reported to it as added before this
     * returns.
     */
    public Informer handle(Handler handler) {
        delivery.lock();
        try {
            handlers.add(handler);
            forEachYielding(list(), handler::added);
        } finally {
            delivery.unlock();
        }
        return this;
    }

    /**
     * Virtual threads aren't preempted. Handling a long list takes seconds, in which the thread
     * that renews a Lease might get no processor.
     */
    private static <T> void forEachYielding(List<T> items, Consumer<T> action) {
        int done = 0;
        for (T item : items) {
            action.accept(item);
            if (++done % CALLS_PER_TURN == 0) {
                // Unlike Thread.yield, this lets the carrier take work from any queue.
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** Adds an index, which also covers the objects that are there already. */
    public Informer index(String name, Function<KubeObject, Collection<String>> values) {
        lock.lock();
        try {
            if (!indexes.containsKey(name)) {
                ObjectIndex index = new ObjectIndex(values);
                objects.values().forEach(index::add);
                indexes.put(name, index);
            }
        } finally {
            lock.unlock();
        }
        return this;
    }

    /**
     * Whether the copy is at least as new as this resourceVersion, for example that of our own last
     * write. It may become true before handlers are called. Ask it before reading objects: what you
     * read afterwards is new enough.
     */
    public boolean reached(String version) {
        return reached >= number(version);
    }

    private static long number(String version) {
        try {
            return version.isEmpty() ? 0 : Long.parseLong(version);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Waits until the handlers have seen all objects of the first list. */
    public void awaitSynced() {
        try {
            synced.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
    }

    /**
     * @return whether the first list came in time
     */
    public boolean awaitSynced(long limit, TimeUnit unit) {
        try {
            return synced.await(limit, unit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
    }

    public Optional<KubeObject> get(String namespace, String name) {
        return get(KubeObject.key(namespace, name));
    }

    /**
     * @param key {@code namespace/name}, or {@code name} for a cluster-scoped resource
     */
    public Optional<KubeObject> get(String key) {
        lock.lock();
        try {
            return Optional.ofNullable(objects.get(key));
        } finally {
            lock.unlock();
        }
    }

    /** The number of objects, without the copy that {@link #list()} makes. */
    public int size() {
        lock.lock();
        try {
            return objects.size();
        } finally {
            lock.unlock();
        }
    }

    /** A snapshot of all objects. */
    public List<KubeObject> list() {
        lock.lock();
        try {
            return List.copyOf(objects.values());
        } finally {
            lock.unlock();
        }
    }

    public List<KubeObject> list(String namespace) {
        // Built on first use, because many informers never need it.
        return index("namespace", object -> List.of(object.namespace()))
                .byIndex("namespace", namespace);
    }

    /** The objects for which the index gave this value. */
    public List<KubeObject> byIndex(String index, String value) {
        lock.lock();
        try {
            ObjectIndex found = indexes.get(index);
            if (found == null) {
                throw new IllegalArgumentException(resource.plural() + " has no index " + index);
            }
            return found.get(value);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            if (thread != null) {
                thread.interrupt();
            }
        } finally {
            lock.unlock();
        }
        reflector.close();
        supervisor.untrack(this);
    }

    /** Receives the changes from the reflector. */
    private final class Store implements Reflector.Sink {
        /** The calls of handlers that the present change has caused. */
        private final List<Runnable> calls = new ArrayList<>();

        @Override
        public KubeObject reuse(KubeObject listed) {
            memory.list(listed);
            return get(listed.key()).filter(known -> sameVersion(known, listed)).orElse(listed);
        }

        @Override
        public void listEnded() {
            memory.endList();
        }

        private static boolean sameVersion(KubeObject one, KubeObject other) {
            return one.resourceVersion().equals(other.resourceVersion());
        }

        @Override
        public void replace(List<KubeObject> current) {
            apply(() -> {
                Map<String, KubeObject> gone = new LinkedHashMap<>(objects);
                for (KubeObject object : current) {
                    gone.remove(object.key());
                    put(object);
                }
                gone.values().forEach(this::drop);
                if (synced.getCount() > 0) {
                    calls.add(() -> {
                        synced.countDown();
                        handlers.forEach(Handler::synced);
                    });
                }
            });
        }

        @Override
        public void changed(KubeObject object) {
            memory.check(object, get(object.key()).orElse(null));
            apply(() -> put(object));
        }

        @Override
        public void reached(String version) {
            reached = Math.max(reached, number(version));
        }

        @Override
        public void removed(KubeObject object) {
            apply(() -> drop(object));
        }

        /** Changes the objects at once, and then calls the handlers. */
        private void apply(Runnable change) {
            delivery.lock();
            try {
                lock.lock();
                try {
                    change.run();
                } finally {
                    lock.unlock();
                }
                forEachYielding(calls, Runnable::run);
            } finally {
                calls.clear();
                delivery.unlock();
            }
        }

        private void put(KubeObject object) {
            KubeObject before = objects.get(object.key());
            if (before != null && sameVersion(before, object)) {
                return;
            }
            if (before != null && replaces(object, before)) {
                drop(before);
                before = null;
            }
            objects.put(object.key(), object);
            memory.add(object);
            if (before != null) {
                memory.remove(before);
            }
            for (ObjectIndex index : indexes.values()) {
                if (before != null) {
                    index.remove(before);
                }
                index.add(object);
            }
            reached(object.resourceVersion());
            KubeObject former = before;
            calls.add(() ->
                    deliver(
                            object,
                            former == null
                                    ? handler -> handler.added(object)
                                    : handler -> handler.updated(former, object)));
        }

        /**
         * Whether handlers must see a deletion and an addition: the object was deleted and created
         * again between two lists, or restored in etcd after its deletion had begun.
         */
        private static boolean replaces(KubeObject object, KubeObject before) {
            return !before.uid().equals(object.uid()) || (before.deleting() && !object.deleting());
        }

        /** If one handler fails, the others still get their events and the watch goes on. */
        private void deliver(KubeObject object, Consumer<Handler> call) {
            for (Handler handler : handlers) {
                try {
                    call.accept(handler);
                } catch (StoppedException e) {
                    throw e;
                } catch (RuntimeException e) {
                    log.error("Unhandled Error", "object", object.toString(), "err", e);
                }
            }
        }

        private void drop(KubeObject object) {
            KubeObject before = objects.remove(object.key());
            if (before == null) {
                return;
            }
            memory.remove(before);
            indexes.values().forEach(index -> index.remove(before));
            reached(object.resourceVersion());
            calls.add(() -> deliver(object, handler -> handler.deleted(object)));
        }
    }
}

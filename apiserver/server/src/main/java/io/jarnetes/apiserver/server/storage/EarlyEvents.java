package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The events of a cache that isn't loaded yet, as etcd sent them.
 *
 * <p>Invariant: it holds every event after {@link #origin}. Threads: the cache's lock guards it.
 */
final class EarlyEvents {

    private final ArrayDeque<EtcdKv.Event> events = new ArrayDeque<>();
    private long origin;
    private long bytes;

    /** The oldest revision at which the cache can be loaded. */
    long origin() {
        return origin;
    }

    /** Forgets all events; those after {@code revision} follow. */
    void restart(long revision) {
        take();
        origin = revision;
    }

    void add(List<EtcdKv.Event> more) {
        events.addAll(more);
        more.forEach(event -> bytes += event.kv().value().length);
    }

    /** Drops the oldest events. A load that is under way needs them all. */
    void trim(long maxBytes) {
        while (events.size() > EventHistory.EVENTS || bytes > maxBytes) {
            EtcdKv.Kv oldest = events.remove().kv();
            origin = oldest.modRevision();
            bytes -= oldest.value().length;
        }
    }

    List<EtcdKv.Event> take() {
        List<EtcdKv.Event> all = List.copyOf(events);
        events.clear();
        bytes = 0;
        return all;
    }
}

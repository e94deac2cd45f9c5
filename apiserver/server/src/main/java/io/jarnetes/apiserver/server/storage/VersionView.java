package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.base.Heap;
import io.jarnetes.base.metrics.QueueMetrics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shows the objects of a resource in one version, whatever their version in etcd is, and stores
 * them in the current storage version. Readers share the converted objects through a cache of
 * limited size.
 */
final class VersionView {

    /** How many objects are converted by one call. */
    private static final int BATCH = 500;

    /** A batch also ends when it reaches this size, because its trees are much larger. */
    static final int BATCH_BYTES = 512 * 1024;

    private static final int HEAP_PART = 8;

    /** The cache gets a smaller share once the heap is half full. */
    private static final int CROWDED_HEAP_PART = 32;

    private final GroupVersionKind shown;
    private final GroupVersionKind stored;
    private final VersionConverter converter;
    private final Function<ObjectNode, byte[]> json;
    private final ListForms cache;
    private final String formName;

    /**
     * The first bytes of each object in the shown version, by which it is recognized: custom
     * resources have their fields in order.
     */
    private final byte[] head;

    /**
     * @param shown the version that callers see
     * @param stored the version that is written
     * @param json encodes an object as it is in the cache
     */
    VersionView(
            GroupVersionKind shown,
            GroupVersionKind stored,
            VersionConverter converter,
            Function<ObjectNode, byte[]> json,
            ListForms cache) {
        this.shown = shown;
        this.stored = stored;
        this.converter = converter;
        this.json = json;
        this.cache = cache;
        this.formName = "as:" + shown.apiVersion();
        this.head =
                ("{\"apiVersion\":\"" + shown.apiVersion() + "\"").getBytes(StandardCharsets.UTF_8);
    }

    /** A cache for the converted objects of all resources. */
    static ListForms newCache(Heap heap) {
        long bytes = heap.usableBytes();
        return new ListForms(
                () -> bytes / (heap.mayHold(bytes / 2) ? CROWDED_HEAP_PART : HEAP_PART));
    }

    boolean isStored() {
        return shown.equals(stored);
    }

    private boolean isShown(StoredObject object) {
        byte[] bytes = object.json();
        return bytes.length > head.length
                && Arrays.equals(bytes, 0, head.length, head, 0, head.length);
    }

    /** The object in the shown version; null if it must be converted first. */
    private @Nullable StoredObject known(StoredObject object) {
        return isShown(object) ? object : (StoredObject) object.known(formName);
    }

    private StoredObject keep(StoredObject object, ObjectNode converted) {
        return cache.of(
                object,
                new ListForms.Kind<StoredObject>(
                        formName,
                        each ->
                                new StoredObject(
                                        each.key(), each.revision(), json.apply(converted)),
                        each -> each.json().length));
    }

    StoredObject show(StoredObject object) {
        StoredObject known = known(object);
        return known == null ? keep(object, converter.convert(object.tree(), shown)) : known;
    }

    /** The value stays with the stored object, so selectors don't depend on the cache's size. */
    String field(
            StoredObject object, String name, BiFunction<StoredObject, String, String> extract) {
        return isShown(object)
                ? extract.apply(object, name)
                : object.field(formName + " " + name, each -> extract.apply(show(each), name));
    }

    /**
     * Converts all items now, so that a webhook's error fails the request before its response has
     * begun. If the copies don't fit into the cache, they are made again while the list is read.
     */
    List<StoredObject> show(List<StoredObject> items) {
        if (items.stream().allMatch(this::isShown)) {
            return items;
        }
        List<StoredObject> converted =
                new LazyItems(items.size(), () -> new Batches(items.iterator()));
        List<StoredObject> held = new ArrayList<>();
        long bytes = 0;
        long checkedBytes = 0;
        Iterator<StoredObject> rest = converted.iterator();
        while (rest.hasNext()) {
            StoredObject each = rest.next();
            if (items instanceof LazyItems || !isShown(items.get(held.size()))) {
                bytes += each.json().length;
            }
            held.add(each);
            // Other lists may fill the heap meanwhile, which lowers the limit.
            if (bytes - checkedBytes >= BATCH_BYTES) {
                checkedBytes = bytes;
                if (bytes > cache.limitBytes()) {
                    held.clear();
                    rest.forEachRemaining(_ -> {});
                    return converted;
                }
            }
        }
        return held;
    }

    private final class Batches implements Iterator<StoredObject> {
        private final Iterator<StoredObject> source;
        private Iterator<StoredObject> ready = Collections.emptyIterator();

        Batches(Iterator<StoredObject> source) {
            this.source = source;
        }

        @Override
        public boolean hasNext() {
            return ready.hasNext() || source.hasNext();
        }

        @Override
        public StoredObject next() {
            if (!ready.hasNext()) {
                ready = nextBatch().iterator();
            }
            return ready.next();
        }

        private List<StoredObject> nextBatch() {
            List<StoredObject> batch = new ArrayList<>();
            List<Integer> missing = new ArrayList<>();
            long bytes = 0;
            while (missing.size() < BATCH && bytes < BATCH_BYTES && source.hasNext()) {
                StoredObject object = source.next();
                StoredObject known = known(object);
                if (known == null) {
                    missing.add(batch.size());
                }
                batch.add(known == null ? object : known);
                bytes += object.json().length;
            }
            if (!missing.isEmpty()) {
                List<ObjectNode> trees = missing.stream().map(i -> batch.get(i).tree()).toList();
                Iterator<ObjectNode> converted = converter.convert(trees, shown).iterator();
                missing.forEach(i -> batch.set(i, keep(batch.get(i), converted.next())));
            }
            return batch;
        }
    }

    Listing show(Listing listing) {
        return listing.withItems(show(listing.items()));
    }

    /**
     * @param filter of converted objects; null for none
     */
    ObjectWatch show(ObjectWatch stream, @Nullable Predicate<StoredObject> filter) {
        return new ObjectWatch() {
            private final ArrayDeque<WatchEvent> waiting = new ArrayDeque<>();

            @Override
            public void measure(QueueMetrics metrics) {
                stream.measure(metrics);
            }

            @Override
            public List<WatchEvent> next(Duration wait) throws InterruptedException {
                if (waiting.isEmpty()) {
                    waiting.addAll(stream.next(wait));
                }
                List<WatchEvent> events = nextPart();
                while (events.isEmpty() && !waiting.isEmpty()) {
                    events = nextPart();
                }
                return events;
            }

            private List<WatchEvent> nextPart() {
                List<WatchEvent> events = new ArrayList<>();
                List<StoredObject> objects = new ArrayList<>();
                long bytes = 0;
                while (!waiting.isEmpty() && bytes < BATCH_BYTES) {
                    WatchEvent event = waiting.remove();
                    events.add(event);
                    if (event instanceof WatchEvent.Change change) {
                        bytes += change.bytes();
                        objects.add(change.object());
                    }
                }
                Batches converted = new Batches(objects.iterator());
                List<WatchEvent> selected = new ArrayList<>();
                for (WatchEvent event : events) {
                    WatchEvent seen =
                            event instanceof WatchEvent.Change change
                                    ? show(change, converted.next(), filter)
                                    : event;
                    if (seen != null) {
                        selected.add(seen);
                    }
                }
                return selected;
            }

            @Override
            public List<WatchEvent> lastBookmark() {
                return waiting.isEmpty() ? stream.lastBookmark() : List.of();
            }

            @Override
            public boolean ended() {
                return waiting.isEmpty() && stream.ended();
            }

            @Override
            public void close() {
                stream.close();
            }
        };
    }

    /** A change as a watch with this filter sees it; null if it doesn't. */
    private WatchEvent.@Nullable Change show(
            WatchEvent.Change change, StoredObject now, @Nullable Predicate<StoredObject> filter) {
        if (filter == null) {
            return new WatchEvent.Change(change.type(), now);
        }
        StoredObject previous = change.previous();
        if (previous == null) {
            return filter.test(now) ? new WatchEvent.Change(change.type(), now) : null;
        }
        StoredObject before = show(previous);
        return CacheEvent.put(now, before).seenBy(new Selection("", false, filter));
    }

    /** The object in the stored version; the given one isn't changed. */
    ObjectNode store(ObjectNode object) {
        return isStored() ? object : converter.convert(object.deepCopy(), stored);
    }

    /** The opposite of {@link #store}; the given object may be changed. */
    ObjectNode fromStored(ObjectNode object) {
        return isStored() ? object : converter.convert(object, shown);
    }
}

package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.base.metrics.QueueMetrics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shows the objects of a resource in one version, whatever their version in etcd is, and stores
 * them in the current storage version. Each object is converted only once for all readers.
 */
final class VersionView {

    /** How many objects are converted by one call. */
    private static final int BATCH = 500;

    private final GroupVersionKind shown;
    private final GroupVersionKind stored;
    private final VersionConverter converter;
    private final Function<ObjectNode, byte[]> json;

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
            Function<ObjectNode, byte[]> json) {
        this.shown = shown;
        this.stored = stored;
        this.converter = converter;
        this.json = json;
        this.head =
                ("{\"apiVersion\":\"" + shown.apiVersion() + "\"").getBytes(StandardCharsets.UTF_8);
    }

    boolean isStored() {
        return shown.equals(stored);
    }

    private boolean isShown(StoredObject object) {
        byte[] bytes = object.json();
        return bytes.length > head.length
                && Arrays.equals(bytes, 0, head.length, head, 0, head.length);
    }

    StoredObject show(StoredObject object) {
        return isShown(object)
                ? object
                : object.in(
                        shown.apiVersion(),
                        each -> json.apply(converter.convert(each.tree(), shown)));
    }

    List<StoredObject> show(List<StoredObject> items) {
        if (items.stream().allMatch(this::isShown)) {
            return items;
        }
        // Lazy items would be new objects in each pass, and lose their conversions.
        List<StoredObject> objects = List.copyOf(items);
        List<StoredObject> missing = new ArrayList<>();
        for (StoredObject each : objects) {
            if (!isShown(each) && !each.isIn(shown.apiVersion())) {
                missing.add(each);
            }
        }
        for (int from = 0; from < missing.size(); from += BATCH) {
            List<StoredObject> some = missing.subList(from, Math.min(from + BATCH, missing.size()));
            List<ObjectNode> converted =
                    converter.convert(some.stream().map(StoredObject::tree).toList(), shown);
            for (int i = 0; i < some.size(); i++) {
                ObjectNode one = converted.get(i);
                some.get(i).in(shown.apiVersion(), each -> json.apply(one));
            }
        }
        return objects.stream().map(this::show).toList();
    }

    Listing show(Listing listing) {
        return new Listing(
                show(listing.items()),
                listing.resourceVersion(),
                listing.continueToken(),
                listing.remainingItemCount());
    }

    /**
     * @param filter of converted objects; null for none
     */
    ObjectWatch show(ObjectWatch stream, @Nullable Predicate<StoredObject> filter) {
        return new ObjectWatch() {
            @Override
            public void measure(QueueMetrics metrics) {
                stream.measure(metrics);
            }

            @Override
            public List<WatchEvent> next(Duration wait) throws InterruptedException {
                List<WatchEvent> events = new ArrayList<>();
                for (WatchEvent event : stream.next(wait)) {
                    WatchEvent seen =
                            event instanceof WatchEvent.Change change
                                    ? show(change, filter)
                                    : event;
                    if (seen != null) {
                        events.add(seen);
                    }
                }
                return events;
            }

            @Override
            public List<WatchEvent> lastBookmark() {
                return stream.lastBookmark();
            }

            @Override
            public boolean ended() {
                return stream.ended();
            }

            @Override
            public void close() {
                stream.close();
            }
        };
    }

    /** A change as a watch with this filter sees it; null if it doesn't. */
    private WatchEvent.@Nullable Change show(
            WatchEvent.Change change, @Nullable Predicate<StoredObject> filter) {
        StoredObject now = show(change.object());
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

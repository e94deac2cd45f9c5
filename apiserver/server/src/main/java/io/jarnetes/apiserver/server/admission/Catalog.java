package io.jarnetes.apiserver.server.admission;

import io.jarnetes.apiserver.server.informers.Informer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the objects of one kind contain, kept up to date by an informer. Each object is read once.
 */
public final class Catalog<T> implements Informer.Sink {

    private static final long PATIENCE_SECONDS = 10;

    private final Function<ObjectNode, List<T>> reader;
    private final Map<String, List<T>> byName = new TreeMap<>();
    private final CountDownLatch known = new CountDownLatch(1);
    private volatile List<T> all = List.of();
    private volatile Runnable refresh = () -> {};

    /**
     * @param reader tells what an object holds, such as the webhooks of a configuration
     */
    public Catalog(Function<ObjectNode, List<T>> reader) {
        this.reader = reader;
    }

    /** Sorted by the names of the objects; empty while there are none. */
    public List<T> all() {
        return all;
    }

    /** Sets what {@link #awaitKnown} does first, to bring this catalog up to date. */
    public void refreshWith(Runnable action) {
        refresh = action;
    }

    /** Whether the existing objects are known; waits a little for them. */
    public boolean awaitKnown() {
        refresh.run();
        if (known.getCount() == 0) {
            return true;
        }
        try {
            return known.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void replace(Map<String, ObjectNode> objects) {
        byName.clear();
        objects.forEach((name, object) -> byName.put(name, reader.apply(object)));
        publish();
        known.countDown();
    }

    @Override
    public void put(String key, ObjectNode object) {
        byName.put(key, reader.apply(object));
        publish();
    }

    @Override
    public void remove(String key) {
        byName.remove(key);
        publish();
    }

    private void publish() {
        all = byName.values().stream().flatMap(List::stream).toList();
    }
}

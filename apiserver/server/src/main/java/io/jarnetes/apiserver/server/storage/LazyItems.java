package io.jarnetes.apiserver.server.storage;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The items of a list that is too large for the memory. Each iteration reads them again. */
public final class LazyItems extends AbstractList<StoredObject> {

    private final int size;
    private final Iterable<StoredObject> items;

    LazyItems(int size, Iterable<StoredObject> items) {
        this.size = size;
        this.items = items;
    }

    public LazyItems(List<String> keys, Function<String, StoredObject> read) {
        this(keys.size(), () -> keys.stream().map(read).iterator());
    }

    @Override
    public Iterator<StoredObject> iterator() {
        return items.iterator();
    }

    /** Reads all items before this one too. */
    @Override
    public StoredObject get(int index) {
        return stream().skip(Objects.checkIndex(index, size)).findFirst().orElseThrow();
    }

    @Override
    public int size() {
        return size;
    }
}

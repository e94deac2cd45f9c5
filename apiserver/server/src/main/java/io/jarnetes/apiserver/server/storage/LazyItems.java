package io.jarnetes.apiserver.server.storage;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

/** The items of a list that is too large for the memory. Each is read whenever it is needed. */
public final class LazyItems extends AbstractList<StoredObject> {
    private final List<String> keys;
    private final Function<String, StoredObject> read;

    public LazyItems(List<String> keys, Function<String, StoredObject> read) {
        this.keys = keys;
        this.read = read;
    }

    @Override
    public StoredObject get(int index) {
        return read.apply(keys.get(index));
    }

    @Override
    public int size() {
        return keys.size();
    }
}

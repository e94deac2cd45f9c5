package io.jarnetes.backup.open;

import io.jarnetes.apiserver.server.readonly.FrozenKeys;
import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.text.Utf8;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One revision of a store. Its keys have a char for each byte, and the API server's are text. */
public record BackupKeys(StoreReader store, long revision, String prefix) implements FrozenKeys {

    @Override
    public @Nullable Entry get(String key) {
        Pair found = store.get(Utf8.encode(key), revision);
        return found == null ? null : entry(found);
    }

    @Override
    public void keys(Consumer<String> taker) {
        store.names(revision, key -> taker.accept(Utf8.text(key)));
    }

    @Override
    public void entries(String below, String from, Predicate<Entry> taker) {
        store.values(
                Utf8.encode(below), Utf8.encode(from), revision, pair -> taker.test(entry(pair)));
    }

    @Override
    public boolean salvaged() {
        return store instanceof SalvagedStore;
    }

    @Override
    public List<String> marks(Entry entry) {
        Marks marks =
                salvaged() ? Marks.of(store, store.get(Utf8.encode(entry.key()), revision)) : null;
        return marks == null ? List.of() : marks.warnings();
    }

    private static Entry entry(Pair pair) {
        return new Entry(
                Utf8.text(pair.key()), Objects.requireNonNull(pair.value()), pair.revision());
    }
}

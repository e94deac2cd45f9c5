package io.jarnetes.inspect.open;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.server.readonly.FrozenKeys;
import io.jarnetes.etcd.ctl.reader.Pair;
import io.jarnetes.etcd.ctl.reader.StoreReader;
import io.jarnetes.inspect.salvage.Marks;
import io.jarnetes.inspect.salvage.SalvagedStore;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One revision of a store. Its keys have a char for each byte, and the API server's are text. */
public record BackupKeys(StoreReader store, long revision, String prefix) implements FrozenKeys {

    @Override
    public @Nullable Entry get(String key) {
        Pair found = store.get(bytes(key), revision);
        return found == null ? null : entry(found);
    }

    @Override
    public void keys(Consumer<String> taker) {
        store.names(revision, key -> taker.accept(text(key)));
    }

    @Override
    public void entries(String below, String from, Predicate<Entry> taker) {
        store.values(bytes(below), bytes(from), revision, pair -> taker.test(entry(pair)));
    }

    @Override
    public boolean salvaged() {
        return store instanceof SalvagedStore;
    }

    @Override
    public List<String> marks(Entry entry) {
        Marks marks = salvaged() ? Marks.of(store, store.get(bytes(entry.key()), revision)) : null;
        return marks == null ? List.of() : marks.warnings();
    }

    private static Entry entry(Pair pair) {
        return new Entry(text(pair.key()), Objects.requireNonNull(pair.value()), pair.revision());
    }

    private static String bytes(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    private static String text(String bytes) {
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }
}

package io.jarnetes.apiserver.server.readonly;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The keys of an etcd at one revision. Any thread may read them. */
public interface FrozenKeys {

    /**
     * @param revision of the key's last write
     */
    record Entry(String key, byte[] value, long revision) {}

    long revision();

    /** The API server's {@code --etcd-prefix}, with a slash at its end. */
    String prefix();

    /** Whether the keys were salvaged, so that some may be missing. */
    default boolean salvaged() {
        return false;
    }

    /** The doubts about a salvaged entry, such as "may be outdated". */
    default List<String> marks(Entry entry) {
        return List.of();
    }

    @Nullable Entry get(String key);

    /** Passes on all keys, also those outside of the prefix. */
    void keys(Consumer<String> taker);

    /**
     * Passes on the entries below a prefix, in order, until {@code taker} returns false.
     *
     * @param from the first key of interest; empty for all
     */
    void entries(String below, String from, Predicate<Entry> taker);
}

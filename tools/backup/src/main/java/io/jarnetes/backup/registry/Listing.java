package io.jarnetes.backup.registry;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Encoding;
import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.RegistryNames;
import io.jarnetes.base.output.Suggestion;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Lists types and keys, for {@code registry ls}. */
public final class Listing {
    private final Registry registry;
    private final StoreReader store;
    private final RegistryNames names;

    public Listing(Registry registry) {
        this.registry = registry;
        this.store = registry.store();
        this.names = registry.names();
    }

    /** The number of keys of a type; the type is empty for keys that belong to no API. */
    record Count(String type, String prefix, int keys) {}

    /** All keys of the API servers, counted by type. */
    public List<Count> types() {
        Map<String, Count> counts = new TreeMap<>();
        List<RegistryNames.Type> types = names.types();
        store.keys(
                names.root(),
                0,
                found -> {
                    String key = found.key();
                    RegistryNames.Type type =
                            types.stream()
                                    .filter(each -> key.startsWith(each.prefix()))
                                    .findFirst()
                                    .orElse(null);
                    String prefix =
                            type == null
                                    ? key.substring(0, key.lastIndexOf('/') + 1)
                                    : type.prefix();
                    Count one = new Count(type == null ? "" : type.name(), KeyText.of(prefix), 1);
                    counts.merge(
                            prefix,
                            one,
                            (a, b) -> new Count(a.type(), a.prefix(), a.keys() + b.keys()));
                });
        return List.copyOf(counts.values());
    }

    /**
     * The keys of a type or below a prefix, without their values.
     *
     * @throws InspectException if there are none
     */
    public List<Listed> keys(String word, String namespace) {
        String prefix = names.prefix(KeyText.parse(word), namespace);
        List<Listed> keys = new ArrayList<>();
        store.values(
                prefix,
                "",
                0,
                found -> {
                    if (Registry.isBelow(found.key(), prefix)) {
                        keys.add(
                                new Listed(
                                        KeyText.of(found.key()),
                                        found.revision(),
                                        found.version(),
                                        found.valueBytes(),
                                        StoredValues.encoding(
                                                Objects.requireNonNull(found.value())),
                                        Marks.of(store, found)));
                    }
                    return true;
                });
        if (keys.isEmpty()) {
            throw none(word, prefix);
        }
        return keys;
    }

    private InspectException none(String word, String prefix) {
        long deleted = registry.deletedBelow(prefix);
        if (deleted > 0) {
            return new InspectException(
                    "no key begins with %s/; --deleted lists those that were deleted (%d)"
                            .formatted(KeyText.of(prefix), deleted));
        }
        List<String> known =
                names.types().stream().flatMap(type -> type.aliases().stream()).toList();
        String close = known.contains(word) ? "" : Suggestion.of(word, known);
        return new InspectException(
                "no key begins with %s/%s"
                        .formatted(
                                KeyText.of(prefix),
                                close.isEmpty()
                                        ? "; `jarnetes registry ls` shows what there is"
                                                + registry.salvageHint()
                                        : close));
    }

    /** An entry in a list of keys. */
    record Listed(
            String key,
            long revision,
            long version,
            int bytes,
            Encoding encoding,
            @Nullable Marks salvage) {}
}

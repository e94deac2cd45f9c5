package io.jarnetes.inspect.registry;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Encoding;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.output.Suggestion;
import io.jarnetes.etcd.ctl.reader.Pair;
import io.jarnetes.etcd.ctl.reader.ReadException;
import io.jarnetes.etcd.ctl.reader.StoreReader;
import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.backup.Revisions;
import io.jarnetes.inspect.salvage.Marks;
import io.jarnetes.inspect.salvage.SalvageHint;
import io.jarnetes.inspect.salvage.SalvagedStore;
import io.jarnetes.inspect.values.KeyText;
import io.jarnetes.inspect.values.ObjectChanges;
import io.jarnetes.inspect.values.RegistryNames;
import io.jarnetes.inspect.values.RegistryNames.Place;
import io.jarnetes.inspect.values.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the keys that API servers use in etcd, by the names that people use, and reads them. Keys
 * have a char for each byte.
 */
public final class Registry {

    private final StoreReader store;
    private final StoredValues values;
    private final RegistryNames names;

    private final Set<String> unreadable = new HashSet<>();
    private final SortedSet<String> partial = new TreeSet<>();
    private String firstProblem = "";
    private long newest;
    private long oldest;

    public Registry(StoreReader store, StoredValues values, String prefix) {
        this.store = store;
        this.values = values;
        this.names = new RegistryNames(prefix, this::definitions);
    }

    /** The number of keys of a type; the type is empty for keys that belong to no API. */
    record Count(String type, String prefix, int keys) {}

    /**
     * A write of a key.
     *
     * @param by its field managers
     * @param changed the first two names of the fields that it changed
     */
    public record Write(
            long revision, String event, String by, String changed, @Nullable Marks salvage) {}

    public StoreReader store() {
        return store;
    }

    public StoredValues values() {
        return values;
    }

    public RegistryNames names() {
        return names;
    }

    /** The newest revision when it was first asked for. */
    public long newest() {
        if (newest == 0) {
            newest = Revisions.require(store, 0);
        }
        return newest;
    }

    /** The oldest revision that can be read. */
    public long oldest() {
        if (oldest == 0) {
            oldest = Math.max(1, store.compacted(0, newest()));
        }
        return oldest;
    }

    private List<ObjectNode> definitions() {
        List<ObjectNode> definitions = new ArrayList<>();
        store.values(
                names.root() + "apiextensions.k8s.io/customresourcedefinitions/",
                "",
                0,
                found -> {
                    ObjectNode object = object(found);
                    if (object != null) {
                        // Their schemas are large.
                        Manifest.remove(object.path("spec"), "versions");
                        definitions.add(object.retain("spec"));
                    }
                    return true;
                });
        return definitions;
    }

    /** The key that a word stands for; if there are several candidates, one that exists. */
    public String key(String word, String namespace) {
        List<String> keys =
                names.keys(KeyText.parse(word), namespace.isEmpty() ? "default" : namespace);
        return keys.stream()
                .filter(key -> store.get(key, 0) != null)
                .findFirst()
                .orElse(keys.getFirst());
    }

    /**
     * Accepts the keys of a type, or below a prefix, in a namespace. A namespace includes itself.
     *
     * @param word empty for all types
     * @param namespace empty for all
     */
    public Predicate<String> filter(String word, String namespace) {
        String prefix = word.isEmpty() ? "" : names.prefix(KeyText.parse(word), "");
        if (!word.isEmpty() && !word.contains("/") && names.type(word).isEmpty()) {
            // It may be an unknown type, or a mistake.
            keys(word, "");
        }
        return key -> {
            if (!word.isEmpty() && !isBelow(key, prefix)) {
                return false;
            }
            if (namespace.isEmpty()) {
                return true;
            }
            Place place = names.place(key);
            return namespace.equals(
                    place.type().equals("namespaces") ? place.name() : place.namespace());
        };
    }

    private static boolean isBelow(String key, String prefix) {
        return key.equals(prefix) || key.startsWith(prefix + "/");
    }

    /**
     * The value of a write, decrypted.
     *
     * @throws InspectException if it can't be read
     */
    public Content read(Pair pair) {
        try {
            Content content =
                    values.read(KeyText.decoded(pair.key()), Objects.requireNonNull(pair.value()));
            if (content.partial()) {
                partial.add(pair.key());
            }
            return content;
        } catch (StorageException e) {
            throw new InspectException(
                    Value.unreadable(pair, values, String.valueOf(e.getMessage())), e);
        }
    }

    /** Like {@link #read}, but a failure gives null, and is counted for the {@link #warnings}. */
    @Nullable Content readable(Pair pair) {
        try {
            return read(pair);
        } catch (InspectException e) {
            unreadable(pair.key(), String.valueOf(e.getMessage()));
            return null;
        }
    }

    public void unreadable(String key, String problem) {
        if (unreadable.isEmpty()) {
            firstProblem = problem;
        }
        unreadable.add(key);
    }

    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!unreadable.isEmpty()) {
            warnings.add(
                    "warning: keys that can't be read: %d; %s"
                            .formatted(unreadable.size(), firstProblem));
        }
        if (!partial.isEmpty()) {
            warnings.add(
                    "warning: objects whose unknown fields are left out: %d, such as %s"
                            .formatted(partial.size(), KeyText.of(partial.getFirst())));
        }
        return warnings;
    }

    /** Null for no write, for a deletion, and for a value that isn't a readable object. */
    @Nullable ObjectNode object(@Nullable Pair pair) {
        Content content = pair == null || pair.deleted() ? null : readable(pair);
        return content == null ? null : content.object();
    }

    public RegistryOutput.Side side(String key, long revision) {
        Pair pair = store.get(key, revision);
        ObjectNode object = pair == null ? null : read(pair).object();
        String text = KeyText.of(key);
        if (object == null && pair != null) {
            throw new InspectException(
                    "%s isn't an object at revision %d; `jarnetes registry get %s --rev %d` shows its value"
                            .formatted(text, revision, text, revision));
        }
        return new RegistryOutput.Side(text, revision, object, Marks.of(store, pair));
    }

    /**
     * The writes of a key, oldest first.
     *
     * @throws InspectException if etcd has none
     */
    public List<Write> history(String key) {
        List<Write> writes = new ArrayList<>();
        @Nullable ObjectNode[] last = new ObjectNode[1];
        store.history(
                key,
                pair -> {
                    ObjectNode before = last[0];
                    ObjectNode now = object(pair);
                    String by = "";
                    String changed = "";
                    if (writes.isEmpty() && pair.version() > 1) {
                        changed =
                                store instanceof SalvagedStore
                                        ? "(earlier revisions are lost)"
                                        : "(earlier revisions are compacted)";
                    } else if (pair.version() > 1
                            && writes.getLast().salvage() instanceof Marks marks
                            && (before == null || marks.mayBeOutdated())) {
                        changed = "(the previous value is unknown)";
                    } else if (now != null) {
                        by = String.join(",", ObjectChanges.writers(before, now));
                        if (before != null) {
                            changed =
                                    ObjectChanges.areas(before, now)
                                            .collect(Collectors.joining(", "));
                        }
                    }
                    writes.add(
                            new Write(
                                    pair.revision(),
                                    ObjectChanges.event(pair.version()),
                                    by,
                                    changed,
                                    Marks.of(store, pair)));
                    last[0] = now;
                });
        if (writes.isEmpty()) {
            throw missing(key, 0);
        }
        return writes;
    }

    private List<Pair> writes(String key) {
        List<Pair> writes = new ArrayList<>();
        store.history(key, pair -> writes.add(pair.withoutValue()));
        return writes;
    }

    /** The revision of a key's last deletion; 0 if the history has none. */
    long lastDeletion(String key) {
        return writes(key).stream().filter(Pair::deleted).mapToLong(Pair::revision).max().orElse(0);
    }

    static boolean isTerminating(@Nullable ObjectNode object) {
        return object != null && object.at("/metadata/deletionTimestamp").isString();
    }

    /**
     * The last revision, up to the given one, before the object's deletion began. A namespace's
     * content is deleted after that, but before the namespace's key.
     *
     * @return 0 if it is compacted
     */
    long lastIntact(String key, long revision) {
        while (revision >= oldest()) {
            Pair pair = store.get(key, revision);
            if (pair == null || !isTerminating(object(pair))) {
                return revision;
            }
            revision = pair.revision() - 1;
        }
        return 0;
    }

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
                    if (isBelow(found.key(), prefix)) {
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
            List<String> known =
                    names.types().stream().flatMap(type -> type.aliases().stream()).toList();
            String close = known.contains(word) ? "" : Suggestion.of(word, known);
            throw new InspectException(
                    "no key begins with %s/%s"
                            .formatted(
                                    KeyText.of(prefix),
                                    close.isEmpty()
                                            ? "; `jarnetes registry ls` shows what there is"
                                                    + salvageHint()
                                            : close));
        }
        return keys;
    }

    /** An entry in a list of keys. */
    record Listed(
            String key,
            long revision,
            long version,
            int bytes,
            Encoding encoding,
            @Nullable Marks salvage) {}

    /**
     * The error for a missing key, with a suggestion.
     *
     * @param revision the requested revision; 0 for the present
     */
    public InspectException missing(String key, long revision) {
        List<Pair> writes = writes(key);
        String text = KeyText.of(key);
        if (!writes.isEmpty()) {
            Pair last = writes.getLast();
            if (store instanceof SalvagedStore
                    && (revision > 0 || writes.stream().allMatch(Pair::deleted))) {
                return new InspectException(
                        "no value of %s was found for revision %d; `jarnetes registry history %s` lists what is left"
                                .formatted(text, revision == 0 ? newest() : revision, text));
            }
            return new InspectException(
                    last.deleted() && revision == 0
                            ? "%s was deleted at revision %s; `jarnetes registry get %s --rev %d` shows it as it was"
                                    .formatted(
                                            text,
                                            Marks.revision(last.revision(), Marks.of(store, last)),
                                            text,
                                            last.revision() - 1)
                            : "%s wasn't there at revision %d; `jarnetes registry history %s` shows when it was"
                                    .formatted(text, revision, text));
        }
        String near = KeyText.of(near(key));
        return new InspectException(
                "there is no key %s%s%s"
                        .formatted(
                                text,
                                salvageHint(),
                                near.isEmpty()
                                        ? "; `jarnetes registry ls` shows what there is"
                                        : "; did you mean " + near + "?"));
    }

    /** For the end of an error about a key that a compaction may have removed. */
    String salvageHint() {
        try {
            return oldest() > 1 ? SalvageHint.forCompacted(store) : "";
        } catch (ReadException e) {
            // A user who may read only some keys can't find the last compaction.
            return "";
        }
    }

    /**
     * Another key of the same type, for the suggestion: with the same name in another namespace, or
     * with a similar name.
     */
    private String near(String key) {
        String prefix =
                names.typeOf(key)
                        .map(RegistryNames.Type::prefix)
                        .orElse(key.substring(0, key.lastIndexOf('/') + 1));
        if (prefix.length() <= 1) {
            return "";
        }
        String name = key.substring(key.lastIndexOf('/') + 1);
        List<String> others = new ArrayList<>();
        store.keys(prefix, 0, found -> others.add(found.key()));
        return others.stream()
                .min(Comparator.comparingInt(other -> distance(name, other)))
                .filter(other -> distance(name, other) <= Math.max(2, name.length() / 2))
                .orElse("");
    }

    private static int distance(String name, String key) {
        return Suggestion.distance(name, key.substring(key.lastIndexOf('/') + 1));
    }
}

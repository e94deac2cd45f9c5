package io.jarnetes.backup.registry;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.files.Revisions;
import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.salvage.SalvageHint;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.backup.values.RegistryNames;
import io.jarnetes.backup.values.RegistryNames.Place;
import io.jarnetes.backup.values.Value;
import io.jarnetes.base.output.Suggestion;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.text.Utf8;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the keys that API servers use in etcd, by the names that people use, and reads them. Keys
 * have a char for each byte.
 */
public final class Registry {

    private final StoreReader store;
    private final StoredValues values;
    private final String prefix;
    private final RegistryNames names;
    private final Deletions deletions = new Deletions(this);

    private final SequencedMap<String, String> unreadable = new LinkedHashMap<>();
    private final SortedSet<String> partial = new TreeSet<>();
    private long newest;
    private long oldest;

    public Registry(StoreReader store, StoredValues values, String prefix) {
        this.store = store;
        this.values = values;
        this.prefix = prefix;
        Definitions definitions = new Definitions(this);
        this.names =
                new RegistryNames(
                        prefix, definitions::current, definitions::former, definitions::hasKeys);
    }

    public StoreReader store() {
        return store;
    }

    public StoredValues values() {
        return values;
    }

    public RegistryNames names() {
        return names;
    }

    /** Reads the present CRDs. The result knows no former ones, and never reads the store. */
    public RegistryNames presentNames() {
        List<ObjectNode> definitions = new Definitions(this).current();
        return new RegistryNames(prefix, () -> definitions);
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

    public Deletions deletions() {
        return deletions;
    }

    /**
     * The key that a word stands for. Of several candidates, it is one that exists at the revision,
     * or else one that has been deleted.
     */
    public String key(String word, String namespace, long revision) {
        String parsed = KeyText.parse(word);
        String space = namespace.isEmpty() ? "default" : namespace;
        Predicate<String> exists = key -> store.get(key, revision) != null;
        String likely = names.keys(parsed, space).getFirst();
        if (exists.test(likely)) {
            return likely;
        }
        boolean custom =
                names.type(parsed.split("/", -1)[0]).filter(RegistryNames.Type::custom).isPresent();
        if (custom) {
            // An earlier CRD may have had this name, in another group or with another scope.
            names.addFormer();
        }
        List<String> keys = names.keys(parsed, space);
        Predicate<String> deleted = key -> keys.size() > 1 && deletions.last(key) > 0;
        // A deletion must not hand the name over to an object of another group.
        return keys.stream()
                .filter(custom && revision == 0 ? exists.or(deleted) : exists)
                .findFirst()
                .or(() -> keys.stream().filter(deleted).findFirst())
                .orElse(keys.getFirst());
    }

    /**
     * Accepts the keys of a type, or below a prefix, in a namespace. A filter for a namespace also
     * matches the Namespace object.
     *
     * @param word empty for all types
     * @param namespace empty for all
     */
    public Predicate<String> filter(String word, String namespace) {
        String prefix = word.isEmpty() ? "" : names.prefix(KeyText.parse(word), "");
        if (!word.isEmpty()
                && !word.contains("/")
                && names.type(word).isEmpty()
                && deletedBelow(prefix) == 0) {
            // It may be an unknown type, or a mistake.
            new Listing(this).keys(word, "");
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

    long deletedBelow(String prefix) {
        return deletions.all().keySet().stream().filter(key -> isBelow(key, prefix)).count();
    }

    /** The root, whose prefix is empty, also has the keys that begin without a slash. */
    static boolean isBelow(String key, String prefix) {
        return prefix.isEmpty() || key.equals(prefix) || key.startsWith(prefix + "/");
    }

    /**
     * The value of a write, decrypted.
     *
     * @throws InspectException if it can't be read
     */
    public Content read(Pair pair) {
        Content content = decode(pair, values::read);
        if (content.partial()) {
            partial.add(pair.key());
        }
        return content;
    }

    /** Like {@link #read}, but as {@link StoredValues#portable}, and without any warning. */
    public Content portable(Pair pair, Consumer<JsonNode> trim) {
        return decode(pair, (key, value) -> values.portable(key, value, trim));
    }

    private Content decode(Pair pair, BiFunction<String, byte[], Content> decoder) {
        try {
            return decoder.apply(Utf8.text(pair.key()), Objects.requireNonNull(pair.value()));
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
        unreadable.putIfAbsent(key, problem);
    }

    /** Why the first of the accepted keys that {@link #readable} failed on can't be read. */
    public Optional<String> problem(Predicate<String> keys) {
        return unreadable.entrySet().stream()
                .filter(each -> keys.test(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!unreadable.isEmpty()) {
            warnings.add(
                    "warning: keys that can't be read: %d; %s"
                            .formatted(unreadable.size(), unreadable.firstEntry().getValue()));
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
                            .formatted(text, revision, KeyText.argument(key), revision));
        }
        return new RegistryOutput.Side(text, revision, object, Marks.of(store, pair));
    }

    List<Pair> writes(String key) {
        List<Pair> writes = new ArrayList<>();
        store.history(key, pair -> writes.add(pair.withoutValue()));
        return writes;
    }

    /** Whether the object's deletion has begun. */
    public static boolean isLeaving(@Nullable ObjectNode object) {
        return isTerminating(object) || isUninstalled(object);
    }

    /** Helm marks a release like this first, and refuses to upgrade it afterwards. */
    private static boolean isUninstalled(@Nullable ObjectNode object) {
        return object != null
                && Ref.text(object, "/metadata/labels/owner").equals("helm")
                && Ref.text(object, "/metadata/labels/status").startsWith("uninstall");
    }

    public static boolean isTerminating(@Nullable ObjectNode object) {
        return object != null && object.at("/metadata/deletionTimestamp").isString();
    }

    /**
     * The last revision, up to the given one, before the object's deletion began. A namespace's
     * content is deleted after that, but before the namespace's key.
     *
     * @return 0 if it is compacted
     */
    public long lastIntact(String key, long revision) {
        while (revision >= oldest()) {
            Pair pair = store.get(key, revision);
            if (pair == null || !isLeaving(object(pair))) {
                return revision;
            }
            revision = pair.revision() - 1;
        }
        return 0;
    }

    /**
     * The error for a missing key, with a suggestion.
     *
     * @param revision the requested revision; 0 for the present
     */
    public InspectException missing(String key, long revision) {
        List<Pair> writes = writes(key);
        String text = KeyText.of(key);
        if (!writes.isEmpty()) {
            String word = KeyText.argument(key);
            Pair last = writes.getLast();
            if (store instanceof SalvagedStore
                    && (revision > 0 || writes.stream().allMatch(Pair::deleted))) {
                return new InspectException(
                        "no value of %s was found for revision %d; `jarnetes registry history %s` lists what is left"
                                .formatted(text, revision == 0 ? newest() : revision, word));
            }
            return new InspectException(
                    last.deleted() && revision == 0
                            ? "%s was deleted at revision %s; `jarnetes registry get %s --rev %d` shows it as it was"
                                    .formatted(
                                            text,
                                            Marks.revision(last.revision(), Marks.of(store, last)),
                                            word,
                                            last.revision() - 1)
                            : "%s wasn't there at revision %d; `jarnetes registry history %s` shows when it was"
                                    .formatted(text, revision, word));
        }
        String near = KeyText.of(near(key, revision));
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
    private String near(String key, long revision) {
        String prefix =
                names.typeOf(key)
                        .map(RegistryNames.Type::prefix)
                        .orElse(key.substring(0, key.lastIndexOf('/') + 1));
        if (prefix.length() <= 1) {
            return "";
        }
        String name = key.substring(key.lastIndexOf('/') + 1);
        List<String> others = new ArrayList<>();
        store.keys(prefix, revision, found -> others.add(found.key()));
        return others.stream()
                .min(Comparator.comparingInt(other -> distance(name, other)))
                .filter(other -> distance(name, other) <= Math.max(2, name.length() / 2))
                .orElse("");
    }

    private static int distance(String name, String key) {
        return Suggestion.distance(name, key.substring(key.lastIndexOf('/') + 1));
    }
}

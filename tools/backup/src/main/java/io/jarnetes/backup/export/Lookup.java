package io.jarnetes.backup.export;

import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.registry.ReadAhead;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.salvage.Provenance;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.Prefixes;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads objects in their served form, also those that have been deleted. */
final class Lookup {
    /** OpenShift's own API server keeps Routes and its other types here. */
    private static final String OPENSHIFT = "/openshift.io/";

    private final Registry registry;
    private final ReadAhead pairs;
    private final Decoded decoded;

    /** The history that was read last, because callers walk through it write by write. */
    private final List<Pair> history = new ArrayList<>();

    private @Nullable List<String> innerRoots;

    Lookup(Registry registry) {
        this.registry = registry;
        pairs = ReadAhead.of(registry.store());
        decoded = new Decoded(registry);
    }

    Registry registry() {
        return registry;
    }

    Item item(String key, long revision) {
        String root = registry.names().root();
        String usual = isOpenShift(key) ? root + key.substring(OPENSHIFT.length()) : key;
        return new Item(key, registry.names().place(usual), revision, null);
    }

    private boolean isOpenShift(String key) {
        return registry.names().root().equals("/kubernetes.io/") && key.startsWith(OPENSHIFT);
    }

    boolean isOfCluster(String key) {
        return (key.startsWith(registry.names().root()) || isOpenShift(key))
                && innerRoots().stream().noneMatch(key::startsWith);
    }

    /** The prefixes of other clusters that lie inside the prefix of this one. */
    private List<String> innerRoots() {
        if (innerRoots == null) {
            String root = registry.names().root();
            try {
                innerRoots =
                        Prefixes.find(registry.store(), 0).stream()
                                .filter(prefix -> prefix.startsWith(root))
                                .map(prefix -> prefix + "/")
                                .toList();
            } catch (ReadException e) {
                e.rethrowUnlessDenied();
                innerRoots = List.of();
            }
        }
        return innerRoots;
    }

    boolean isSalvaged() {
        return registry.store() instanceof SalvagedStore;
    }

    String key(String type, String namespace, String name) {
        return registry.names().keys(type + "/" + name, namespace).getFirst();
    }

    @Nullable Pair pair(Item item) {
        Integer write = item.write();
        if (write != null) {
            return history(item).get(write);
        }
        return item.revision() == 0 ? null : pairs.get(item.key(), item.revision());
    }

    boolean exists(String key) {
        return pairs.get(key, registry.newest()) != null;
    }

    /** The key now, or just before its deletion; at revision 0 if the store doesn't know it. */
    Item last(String key) {
        return exists(key)
                ? item(key, registry.newest())
                : beforeDeletion(key, registry.deletions().last(key));
    }

    private Item beforeDeletion(String key, long deletion) {
        Item item = item(key, Math.max(0, deletion - 1));
        if (!isSalvaged() || Generated.byType(item)) {
            return item;
        }
        List<Pair> writes = history(item);
        int write = writes.stream().map(Pair::deleted).toList().lastIndexOf(true) - 1;
        return write < 0 || writes.get(write).deleted()
                ? item
                : new Item(key, item.place(), item.revision(), write);
    }

    /** The object before its deletion began; unchanged if that state isn't in the store. */
    Item intact(Item item) {
        Item intact = item;
        while (Registry.isLeaving(object(intact))) {
            intact = previous(intact);
        }
        return pair(intact) == null ? item : intact;
    }

    /** The value that an existing one has replaced; at revision 0 if that can't be read. */
    Item previous(Item item) {
        long revision = Objects.requireNonNull(pair(item)).revision() - 1;
        if (!isSalvaged()) {
            return item.at(revision < registry.oldest() ? 0 : revision);
        }
        List<Pair> writes = history(item);
        int write = index(item) - 1;
        return write < 0 || writes.get(write).deleted()
                ? item.at(0)
                : new Item(item.key(), item.place(), revision, write);
    }

    private int index(Item item) {
        Integer write = item.write();
        if (write != null) {
            return write;
        }
        long visible =
                history(item).stream().filter(each -> each.revision() <= item.revision()).count();
        return (int) visible - 1;
    }

    private List<Pair> history(Item item) {
        if (history.isEmpty() || !history.getFirst().key().equals(item.key())) {
            history.clear();
            registry.store().history(item.key(), history::add);
        }
        return history;
    }

    Provenance provenance(Pair pair) {
        return Provenance.of(registry.store(), pair);
    }

    /** Whether a salvaged value may never have been stored, or may have been replaced. */
    boolean isDoubtful(Item item) {
        Pair pair = pair(item);
        return pair != null && (!provenance(pair).certain() || provenance(pair).mayBeOutdated());
    }

    boolean isGoneOrGoing(Item item) {
        return !exists(item.key()) || Registry.isTerminating(object(item.at(registry.newest())));
    }

    /** Null if the key has no readable object now, or if the user may not read it. */
    @Nullable ObjectNode current(String key) {
        try {
            return object(item(key, registry.newest()));
        } catch (ReadException e) {
            e.rethrowUnlessDenied();
            return null;
        }
    }

    /** The owner at its dependent's revision, or else its last version; null if unreadable. */
    @Nullable ObjectNode owner(Item dependent, JsonNode reference) {
        String key = ownerKey(dependent, reference);
        try {
            ObjectNode owner = object(item(key, dependent.revision()));
            return owner != null ? owner : object(last(key));
        } catch (ReadException e) {
            e.rethrowUnlessDenied();
            return null;
        }
    }

    /** Whether the history has a deletion of this key. */
    boolean wasDeleted(String key) {
        return registry.deletions().all().containsKey(key);
    }

    String ownerKey(Item dependent, JsonNode reference) {
        return key(
                Manifest.kind(reference),
                dependent.place().namespace(),
                Ref.text(reference, "/name"));
    }

    /** The keys of an object's namespace and CRD, as far as it has them. */
    List<String> containerKeys(Item item) {
        List<String> keys = new ArrayList<>();
        if (!item.place().namespace().isEmpty()) {
            keys.add(key(Item.NAMESPACES, "", item.place().namespace()));
        }
        if (item.isCustom()) {
            keys.add(key(Item.CRDS, "", item.place().type()));
        }
        return keys;
    }

    /** Empty for no object. */
    static String uid(@Nullable ObjectNode object) {
        return object == null ? "" : Ref.text(object, "/metadata/uid");
    }

    /** Null if the key has no readable object at that revision. */
    @Nullable ObjectNode object(Item item) {
        Pair pair = pair(item);
        return pair == null ? null : object(pair);
    }

    @Nullable ObjectNode object(Pair pair) {
        try {
            return content(pair).object();
        } catch (InspectException e) {
            // Selection reports the problem if the object is wanted.
            return null;
        }
    }

    /**
     * @throws InspectException unless the value is a readable object
     */
    Content content(Pair pair) {
        Content content = decoded.of(pair);
        ObjectNode object = content.object();
        if (object == null || Ref.text(object, "/kind").isEmpty()) {
            throw new InspectException(
                    "%s isn't a Kubernetes object; `jarnetes registry get %s` shows its value"
                            .formatted(KeyText.of(pair.key()), KeyText.argument(pair.key())));
        }
        return content;
    }

    /** All keys, or those of the cluster if the user may read no others. */
    List<Item> all(long revision) {
        List<Item> items = new ArrayList<>();
        Consumer<Pair> taker = pair -> items.add(item(pair.key(), revision));
        try {
            registry.store().keys("", revision, taker);
        } catch (ReadException e) {
            e.rethrowUnlessDenied();
            registry.store().keys(registry.names().root(), revision, taker);
        }
        return items;
    }

    /**
     * A type's keys in a namespace, or in all if that is empty; none if the user may not read them.
     */
    List<Item> existing(String type, String namespace) {
        List<Item> items = new ArrayList<>();
        String prefix = registry.names().prefix(type, namespace) + "/";
        long newest = registry.newest();
        try {
            registry.store().keys(prefix, newest, pair -> items.add(item(pair.key(), newest)));
        } catch (ReadException e) {
            e.rethrowUnlessDenied();
        }
        return items;
    }

    /** The keys in the history that were deleted, each just before its last deletion. */
    List<Item> deleted(Predicate<Item> scope) {
        return registry.deletions().all().entrySet().stream()
                .filter(each -> scope.test(item(each.getKey(), each.getValue() - 1)))
                .map(each -> beforeDeletion(each.getKey(), each.getValue()))
                .toList();
    }
}

package io.jarnetes.inspect.export;

import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.etcd.ctl.reader.Pair;
import io.jarnetes.etcd.ctl.reader.ReadException;
import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.registry.Registry;
import io.jarnetes.inspect.salvage.SalvagedStore;
import io.jarnetes.inspect.values.KeyText;
import io.jarnetes.inspect.values.Ref;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Reads objects in their served form, also those that have been deleted. */
record Lookup(Registry registry) {
    /** OpenShift's own API server keeps Routes and its other types here. */
    private static final String OPENSHIFT = "/openshift.io/";

    Item item(String key, long revision) {
        String root = registry.names().root();
        String usual = isOpenShift(key) ? root + key.substring(OPENSHIFT.length()) : key;
        return new Item(key, registry.names().place(usual), revision);
    }

    private boolean isOpenShift(String key) {
        return registry.names().root().equals("/kubernetes.io/") && key.startsWith(OPENSHIFT);
    }

    boolean isOfCluster(String key) {
        return key.startsWith(registry.names().root()) || isOpenShift(key);
    }

    boolean isSalvaged() {
        return registry.store() instanceof SalvagedStore;
    }

    String key(String type, String namespace, String name) {
        return registry.names().keys(type + "/" + name, namespace).getFirst();
    }

    @Nullable Pair pair(Item item) {
        return item.revision() == 0 ? null : registry.store().get(item.key(), item.revision());
    }

    boolean exists(String key) {
        return registry.store().get(key, registry.newest()) != null;
    }

    /** The key now, or just before its deletion; at revision 0 if the store doesn't know it. */
    Item last(String key) {
        return item(
                key,
                exists(key) ? registry.newest() : Math.max(0, registry.deletions().last(key) - 1));
    }

    /** The object before its deletion began; unchanged if that state isn't in the store. */
    Item intact(Item item) {
        Item intact = item.at(registry.lastIntact(item.key(), item.revision()));
        return pair(intact) == null ? item : intact;
    }

    /** Null if the key has no readable object at that revision. */
    @Nullable ObjectNode object(Item item) {
        Pair pair = pair(item);
        try {
            return pair == null ? null : content(pair).object();
        } catch (InspectException e) {
            // Selection reports the problem if the object is wanted.
            return null;
        }
    }

    /**
     * @throws InspectException unless the value is a readable object
     */
    Content content(Pair pair) {
        Content content = registry.served(pair);
        ObjectNode object = content.object();
        if (object == null || Ref.text(object, "/kind").isEmpty()) {
            throw new InspectException(
                    "%1$s isn't a Kubernetes object; `jarnetes registry get %1$s` shows its value"
                            .formatted(KeyText.of(pair.key())));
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
            if (!e.isDenied()) {
                throw e;
            }
            registry.store().keys(registry.names().root(), revision, taker);
        }
        return items;
    }

    /** The keys in the history that were deleted, each just before its last deletion. */
    List<Item> deleted() {
        List<Item> items = new ArrayList<>();
        registry.deletions().all().forEach((key, revision) -> items.add(item(key, revision - 1)));
        return items;
    }
}

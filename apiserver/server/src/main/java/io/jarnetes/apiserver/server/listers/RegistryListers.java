package io.jarnetes.apiserver.server.listers;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.base.BargingLock;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.AbstractList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Reads through the registry's watch caches ({@code resourceVersion=0}), or directly from etcd. */
@Singleton
public final class RegistryListers implements Listers {

    /**
     * Enough for the objects that a busy server reads again and again: namespaces, accounts,
     * classes.
     */
    private static final int TREES = 256;

    private final Registry registry;
    private final BargingLock lock = new BargingLock();

    /** The parsed trees of the most recently read objects. A changed object is another key. */
    private final Map<StoredObject, ObjectNode> trees =
            new LinkedHashMap<>(TREES, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<StoredObject, ObjectNode> eldest) {
                    return size() > TREES;
                }
            };

    @Inject
    public RegistryListers(Registry registry) {
        this.registry = registry;
    }

    @Override
    public Optional<ObjectNode> get(String group, String resource, String namespace, String name) {
        return get(group, resource, namespace, name, "0");
    }

    @Override
    public Optional<ObjectNode> live(String group, String resource, String namespace, String name) {
        return get(group, resource, namespace, name, "");
    }

    private Optional<ObjectNode> get(
            String group, String resource, String namespace, String name, String version) {
        Optional<Store> store = registry.find(new GroupResource(group, resource), "");
        if (store.isEmpty() || name.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    tree(store.get().get(RequestContext.internal(namespace), name, version)));
        } catch (ApiException e) {
            if (e.is("NotFound")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private ObjectNode tree(StoredObject object) {
        ObjectNode known = lock.<@Nullable ObjectNode>get(() -> trees.get(object));
        if (known != null) {
            return known;
        }
        ObjectNode tree = object.tree();
        lock.run(() -> trees.put(object, tree));
        return tree;
    }

    @Override
    public List<ObjectNode> list(String group, String resource, String namespace) {
        Optional<Store> store = registry.find(new GroupResource(group, resource), "");
        if (store.isEmpty()) {
            return List.of();
        }
        List<StoredObject> items =
                store.get().list(RequestContext.internal(namespace), ListOptions.CACHED).items();
        if (items.size() <= TREES / 8) {
            return items.stream().map(this::tree).toList();
        }
        // A long list would push out objects that are read often, and its trees may not fit into
        // the heap together.
        return new AbstractList<>() {
            @Override
            public ObjectNode get(int index) {
                return items.get(index).tree();
            }

            @Override
            public int size() {
                return items.size();
            }
        };
    }

    @Override
    public void catchUp(String group, String resource, String namespace) {
        registry.find(new GroupResource(group, resource), "")
                .ifPresent(
                        store -> store.list(RequestContext.internal(namespace), ListOptions.ALL));
    }
}

package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.customresources.schema.EmbeddedObjects;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.generic.GenericStore;
import io.jarnetes.apiserver.server.registry.generic.KindTraits;
import io.jarnetes.apiserver.server.registry.generic.ResourceInfo;
import io.jarnetes.apiserver.server.registry.generic.ScaleStore;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.storage.ResourceStorage;
import io.jarnetes.apiserver.server.storage.Storage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates the stores of custom resources. The registry gets those of the stored version, for the
 * server's own use.
 */
final class CustomStores {

    private final Storage storage;
    private final Registry registry;
    private final Environment environment;
    private final CustomConverter converter;
    private final EmbeddedObjects embedded;
    private final Map<GroupResource, ResourceStorage> open = new HashMap<>();
    private final Set<GroupResource> terminating = ConcurrentHashMap.newKeySet();

    CustomStores(
            Storage storage,
            Registry registry,
            Environment environment,
            CustomConverter converter,
            EmbeddedObjects embedded) {
        this.embedded = embedded;
        this.converter = converter;
        this.storage = storage;
        this.registry = registry;
        this.environment = environment;
    }

    /** Sets whether a definition is being deleted; then no new objects can be created. */
    void terminating(GroupResource resource, boolean is) {
        if (is) {
            terminating.add(resource);
        } else {
            terminating.remove(resource);
        }
    }

    /**
     * Replaces the stores of the definition's resource. The old ones go on working for the requests
     * that have them.
     *
     * @return the stores of each version, by subresource
     */
    Map<GroupVersionKind, Map<String, Store>> install(CustomDefinition definition) {
        CustomVersion stored = definition.stored();
        release(definition.resource());
        GroupVersionKind kind = definition.kind(stored);
        ResourceStorage objects =
                storage.seldom(
                        definition.group(),
                        definition.name("plural"),
                        definition.group() + "/" + definition.name("plural"),
                        kind,
                        kind,
                        new StoredForm(definition, embedded));
        open.put(definition.resource(), objects);
        Map<GroupVersionKind, Map<String, Store>> stores = new HashMap<>();
        for (CustomVersion version : definition.versions()) {
            if (version.served() || version.stored()) {
                GroupVersionKind shown = definition.kind(version);
                stores.put(
                        shown,
                        stores(
                                definition,
                                version,
                                objects.in(shown, kind, converter.within(definition))));
            }
        }
        registry.register(
                definition.resource(),
                "",
                Objects.requireNonNull(stores.getOrDefault(kind, Map.of()).get("")));
        return stores;
    }

    private Map<String, Store> stores(
            CustomDefinition definition, CustomVersion version, ResourceStorage objects) {
        ResourceInfo info =
                new ResourceInfo(
                        definition.resource(),
                        definition.kind(version),
                        definition.namespaced(),
                        version.status(),
                        KindTraits.CUSTOM,
                        FieldLabels.of(version.selectable()));
        GenericStore store =
                new GenericStore(
                        info,
                        new CustomStrategy(
                                version,
                                embedded,
                                () -> terminating.contains(definition.resource())),
                        environment,
                        objects,
                        0);
        Map<String, Store> stores = new HashMap<>(Map.of("", store));
        if (version.status()) {
            stores.put("status", new StatusStore(store, "status", StatusStore::onlyStatus));
        }
        CustomVersion.Scale scale = version.scale();
        if (scale != null) {
            stores.put("scale", new ScaleStore(store, scale.replicas(), scale::selectorOf));
        }
        return Map.copyOf(stores);
    }

    /** The fields of a path such as {@code .spec.replicas}. */
    static List<String> names(String path) {
        return List.of(path.replaceFirst("^\\.", "").split("\\."));
    }

    void uninstall(CustomDefinition definition) {
        registry.unregister(definition.resource());
        release(definition.resource());
    }

    private void release(GroupResource resource) {
        ResourceStorage objects = open.remove(resource);
        if (objects != null) {
            storage.release(objects);
        }
    }
}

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
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.kubemodel.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Adds the stores of custom resources to the registry, and removes them. */
final class CustomStores {

    private final Storage storage;
    private final Registry registry;
    private final Environment environment;
    private final VersionConverter converter;
    private final EmbeddedObjects embedded;
    private final Map<CustomDefinition, ResourceStorage> open = new HashMap<>();
    private final Set<GroupResource> terminating = ConcurrentHashMap.newKeySet();

    CustomStores(
            Storage storage,
            Registry registry,
            Environment environment,
            VersionConverter converter,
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

    void install(CustomDefinition definition) {
        CustomVersion stored = definition.stored();
        GroupVersionKind kind = definition.kind(stored);
        ResourceStorage objects =
                storage.seldom(
                        definition.group(),
                        definition.name("plural"),
                        definition.group() + "/" + definition.name("plural"),
                        kind,
                        kind,
                        new StoredForm(definition, embedded));
        for (CustomVersion version : definition.versions()) {
            if (version.served() || version.stored()) {
                install(definition, version, objects.in(definition.kind(version), kind, converter));
            }
        }
        open.put(definition, objects);
    }

    private void install(
            CustomDefinition definition, CustomVersion version, ResourceStorage objects) {
        ResourceInfo info =
                new ResourceInfo(
                        definition.resource(),
                        definition.kind(version),
                        definition.namespaced(),
                        version.status(),
                        KindTraits.CUSTOM,
                        FieldLabels.declared(version.selectable()));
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
        register(definition, version, "", store);
        if (version.status()) {
            register(
                    definition,
                    version,
                    "status",
                    new StatusStore(
                            store,
                            "status",
                            (_, object, old) -> CustomStrategy.onlyStatus(object, old)));
        }
        CustomVersion.Scale scale = version.scale();
        if (scale != null) {
            register(definition, version, "scale", scale(store, scale));
        }
    }

    /** Registers a store for its version. Callers that name no version get the stored one. */
    private void register(
            CustomDefinition definition, CustomVersion version, String subresource, Store store) {
        registry.register(definition.resource(), subresource, version.name(), store);
        if (version.stored()) {
            registry.register(definition.resource(), subresource, store);
        }
    }

    private static ScaleStore scale(GenericStore store, CustomVersion.Scale scale) {
        ScaleStore.Replicas replicas =
                new ScaleStore.Replicas(names(scale.specReplicas()), names(scale.statusReplicas()));
        String[] selector = names(scale.selector()).toArray(String[]::new);
        return new ScaleStore(store, replicas, object -> Trees.text(object, selector));
    }

    /** The fields of a path such as {@code .spec.replicas}. */
    static List<String> names(String path) {
        return List.of(path.replaceFirst("^\\.", "").split("\\."));
    }

    void uninstall(CustomDefinition definition) {
        registry.unregister(definition.resource());
        ResourceStorage objects = open.remove(definition);
        if (objects != null) {
            storage.release(objects);
        }
    }
}

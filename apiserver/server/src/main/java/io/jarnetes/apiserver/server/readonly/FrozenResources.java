package io.jarnetes.apiserver.server.readonly;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.schema.defaults.Defaults;
import io.jarnetes.apiserver.server.customresources.FrozenDefinitions;
import io.jarnetes.apiserver.server.readonly.FrozenKeys.Entry;
import io.jarnetes.apiserver.server.readonly.FrozenStore.Shown;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RegistryTable;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInRegistry;
import io.jarnetes.apiserver.server.registry.builtin.Declarations;
import io.jarnetes.apiserver.server.registry.conversion.BuiltInConverter;
import io.jarnetes.apiserver.server.registry.generic.ScaleStore;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.codec.StorageCodec;
import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The resources of a frozen etcd, built-in and custom, with their stores. */
final class FrozenResources implements ServedResources, ServedResources.Snapshot {
    final Schema schema = Schema.builtIn();
    final TreeCodec codec = TreeCodec.of(schema);
    final BuiltInConverter converter = new BuiltInConverter(codec);
    final Registry registry = new RegistryTable();
    final ResourceTable builtIn;
    final FrozenDefinitions customs;

    private final Defaulting defaults = new Defaults(schema, InstantSource.system());
    private final FrozenKeys keys;
    private final StoredValues values;
    private final BiConsumer<Problems, Boolean> found;

    /**
     * @param found see {@link FrozenStore}
     */
    FrozenResources(FrozenKeys keys, StoredValues values, BiConsumer<Problems, Boolean> found) {
        this.keys = keys;
        this.values = values;
        this.found = found;
        builtIn = builtIn();
        builtIn.all().stream().filter(each -> each.allows("list")).forEach(this::register);
        Problems problems = new Problems();
        customs =
                new FrozenDefinitions(
                        builtIn,
                        schema,
                        codec,
                        definitions(problems),
                        (crd, _) ->
                                problems.leftOut(
                                        "custom resources", crd.key(), "the CRD is invalid"));
        found.accept(problems, false);
    }

    /** A CRD that can't be read hides only its own resource, whose requests then fail. */
    private List<StoredObject> definitions(Problems problems) {
        List<StoredObject> definitions = new ArrayList<>();
        builtIn.all().stream()
                .filter(each -> each.plural().equals("customresourcedefinitions"))
                .findFirst()
                .ifPresent(crds -> store(crds).each(problems, definitions::add));
        return definitions;
    }

    /** The usual versions, and those that are off by default but have objects here. */
    private ResourceTable builtIn() {
        ResourceTable known = ResourceTable.known();
        Set<String> usual =
                known.all().stream()
                        .filter(ResourceDefinition::served)
                        .map(ResourceDefinition::storagePrefix)
                        .collect(Collectors.toSet());
        Set<GroupVersion> versions =
                known.all().stream()
                        .filter(each ->
                                each.served()
                                        || !usual.contains(each.storagePrefix()) && hasKeys(each))
                        .map(ResourceDefinition::groupVersion)
                        .collect(Collectors.toSet());
        return known.only(versions::contains);
    }

    private boolean hasKeys(ResourceDefinition resource) {
        boolean[] any = {false};
        keys.entries(prefix(resource), "", _ -> !(any[0] = true));
        return any[0];
    }

    /** A resource that is computed, as componentstatuses is, gets a place without keys. */
    String prefix(ResourceDefinition resource) {
        return keys.prefix()
                + (resource.isStored() ? resource.storagePrefix() : resource.plural())
                + "/";
    }

    private void register(ResourceDefinition resource) {
        Store store = store(resource);
        if (registry.find(store.resource(), "").isEmpty()) {
            registry.register(store.resource(), "", store);
            for (var subresource : resource.subresources()) {
                store(resource, subresource.name())
                        .ifPresent(sub ->
                                registry.register(store.resource(), subresource.name(), sub));
            }
        }
    }

    FrozenStore store(ResourceDefinition resource) {
        GroupResource name = new GroupResource(resource.group(), resource.plural());
        GroupVersionKind hub = BuiltInRegistry.hubOf(resource);
        VersionConverter versions =
                resource.custom() ? (object, _) -> customs.show(resource, object) : converter;
        StorageCodec storage =
                new StorageCodec(codec, defaults, hub, resource.stored(), versions, MediaType.JSON);
        return new FrozenStore(
                name,
                keys,
                prefix(resource),
                entry -> decode(storage, entry),
                selectors(resource),
                found);
    }

    private FieldLabels selectors(ResourceDefinition resource) {
        if (resource.custom()) {
            return customs.fieldLabels(resource);
        }
        return resource.isStored() ? Declarations.of(resource).selectors() : FieldLabels.METADATA;
    }

    /** All subresources that can be read show the object itself, except for its Scale. */
    @Override
    public Optional<Store> store(ResourceDefinition resource, String subresource) {
        Store store = store(resource);
        if (!subresource.equals("scale")) {
            return Optional.of(store);
        }
        return Optional.of(
                new View(
                        store,
                        object ->
                                resource.custom()
                                        ? customs.scale(resource, object)
                                        : ScaleStore.show(
                                                object,
                                                ScaleStore.Replicas.USUAL,
                                                ScaleStore::podSelector)));
    }

    private record View(Store store, UnaryOperator<StoredObject> show) implements Store {
        @Override
        public GroupResource resource() {
            return store.resource();
        }

        @Override
        public StoredObject get(RequestContext context, String name, String resourceVersion) {
            return show.apply(store.get(context, name, resourceVersion));
        }
    }

    private Shown decode(StorageCodec storage, Entry entry) {
        byte[] plain = values.decrypt(entry.key(), entry.value());
        try {
            StorageCodec.Read read = storage.decode(plain);
            return new Shown(
                    StoredObject.withRevision(entry.key(), entry.revision(), read.json()),
                    !read.partial());
        } catch (RuntimeException e) {
            throw StoredValues.undecodable(e);
        }
    }

    @Override
    public ResourceTable all() {
        return customs.table();
    }

    @Override
    public ResourceTable table() {
        return all();
    }

    @Override
    public Snapshot snapshot(GroupVersion version, String resource) {
        return this;
    }
}

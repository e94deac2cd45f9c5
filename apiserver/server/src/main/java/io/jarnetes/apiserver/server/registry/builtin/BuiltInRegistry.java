package io.jarnetes.apiserver.server.registry.builtin;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RegistryTable;
import io.jarnetes.apiserver.server.registry.WriteGuard;
import io.jarnetes.apiserver.server.registry.core.pods.BindingStore;
import io.jarnetes.apiserver.server.registry.core.pods.Pods;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.declaration.Dependencies;
import io.jarnetes.apiserver.server.registry.declaration.SchemaCheck;
import io.jarnetes.apiserver.server.registry.declaration.ServiceSettings;
import io.jarnetes.apiserver.server.registry.generic.GenericStore;
import io.jarnetes.apiserver.server.registry.generic.ResourceInfo;
import io.jarnetes.apiserver.server.registry.generic.ScaleStore;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.storage.ResourceStorage;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Builds a store for every built-in resource and subresource that is stored. */
public final class BuiltInRegistry {

    private final Dependencies with;
    private final VersionConverter converter;
    private final long eventTtlSeconds;
    private final Map<String, ResourceStorage> storages = new HashMap<>();

    private BuiltInRegistry(Dependencies with, VersionConverter converter, long eventTtlSeconds) {
        this.with = with;
        this.converter = converter;
        this.eventTtlSeconds = eventTtlSeconds;
    }

    /**
     * @param converter between the versions of a kind
     * @param eventTtlSeconds {@code --event-ttl}
     * @see Dependencies
     */
    public static Registry create(
            ResourceTable table,
            Storage storage,
            Environment environment,
            VersionConverter converter,
            long eventTtlSeconds,
            ServiceSettings services,
            boolean allowPrivileged,
            SchemaCheck defaults) {
        Registry registry = new RegistryTable();
        Dependencies with =
                new Dependencies(
                        environment, registry, storage, allowPrivileged, services, defaults);
        table.all().forEach(new BuiltInRegistry(with, converter, eventTtlSeconds)::add);
        // The resource "bindings" is an older way to reach pods/binding.
        GroupResource bindings = new GroupResource("", "bindings");
        registry.find(Pods.KIND.resource(), "")
                .ifPresent(pods ->
                        registry.register(
                                bindings, "", new BindingStore(bindings, (GenericStore) pods)));
        return registry;
    }

    /**
     * The version in which a resource's trees are kept: the stored one if it is stable, otherwise
     * the preferred one. Defaults and validation are written for that version, so it is used even
     * if it isn't served.
     */
    public static GroupVersionKind hubOf(ResourceDefinition definition) {
        if (definition.custom() || !definition.isStored()) {
            // Stores of custom resources use the version of the request.
            return definition.gvk();
        }
        if (definition.kind().equals("PodCertificateRequest")) {
            // The beta has two fields more than v1, and they must not get lost.
            return definition.stored();
        }
        ResourceTable table = ResourceTable.known();
        return table.find(definition.stored())
                .filter(ResourceDefinition::served)
                .or(() ->
                        table.all().stream()
                                .filter(each ->
                                        each.group().equals(definition.group())
                                                && each.plural().equals(definition.plural()))
                                .findFirst())
                .orElse(definition)
                .gvk();
    }

    private void add(ResourceDefinition definition) {
        Registry registry = with.registry();
        GroupResource name = new GroupResource(definition.group(), definition.plural());
        if (!definition.isStored() || registry.find(name, "").isPresent()) {
            return;
        }
        Declaration kind = Declarations.of(definition);
        GenericStore store = store(definition, kind);
        registry.register(name, "", store);
        if (definition.subresource("status").isPresent()) {
            registry.register(name, "status", StatusStore.status(store, kind.statusKeeps()));
        }
        if (definition.subresource("scale").isPresent()) {
            registry.register(name, "scale", new ScaleStore(store, ScaleStore::podSelector));
        }
        kind.subresources()
                .forEach(
                        (each, create) -> registry.register(name, each, create.apply(store, with)));
        for (Function<Registry, WriteGuard> guard : kind.guards()) {
            registry.guard(name, "", guard.apply(registry));
            registry.guard(name, "status", guard.apply(registry));
        }
    }

    private GenericStore store(ResourceDefinition definition, Declaration kind) {
        GroupVersionKind hub = hubOf(definition);
        ResourceInfo info =
                new ResourceInfo(
                        kind.resource(),
                        hub,
                        definition.namespaced(),
                        definition.subresource("status").isPresent(),
                        kind.traits(),
                        kind.selectors());
        // Both groups of Events share one storage.
        ResourceStorage objects =
                storages.computeIfAbsent(
                        definition.storagePrefix(),
                        prefix ->
                                with.storage()
                                        .resource(
                                                definition.group(),
                                                definition.plural(),
                                                prefix,
                                                hub,
                                                definition.stored(),
                                                converter));
        return new GenericStore(
                info,
                kind.strategy().apply(with),
                with.environment(),
                objects,
                kind.expires() ? eventTtlSeconds : 0);
    }
}

package io.jarnetes.apiserver.server.registry.kinds;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RegistryTable;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.definitions.SchemaCheck;
import io.jarnetes.apiserver.server.registry.devices.AdminAccess;
import io.jarnetes.apiserver.server.registry.generic.GenericStore;
import io.jarnetes.apiserver.server.registry.generic.KindTraits;
import io.jarnetes.apiserver.server.registry.generic.ResourceInfo;
import io.jarnetes.apiserver.server.registry.generic.ScaleStore;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.registry.pods.PodRules;
import io.jarnetes.apiserver.server.registry.pods.PodSubresources;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.services.ClusterIps;
import io.jarnetes.apiserver.server.registry.services.NodePorts;
import io.jarnetes.apiserver.server.registry.services.ServiceRepair;
import io.jarnetes.apiserver.server.registry.services.ServiceSettings;
import io.jarnetes.apiserver.server.registry.services.ServiceStrategy;
import io.jarnetes.apiserver.server.storage.ResourceStorage;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.kubemodel.LabelSelector;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A store for every built-in resource and subresource that is stored. */
public final class BuiltInRegistry {

    private final Storage storage;
    private final Environment environment;
    private final VersionConverter converter;
    private final long eventTtlSeconds;
    private final Strategies strategies;
    private final Map<String, ResourceStorage> storages = new HashMap<>();
    private final PodRules pods;
    private final RegistryTable registry = new RegistryTable();

    private BuiltInRegistry(
            Storage storage,
            Environment environment,
            VersionConverter converter,
            long eventTtlSeconds,
            ServiceSettings services,
            PodRules pods,
            SchemaCheck defaults) {
        this.storage = storage;
        this.environment = environment;
        this.converter = converter;
        this.eventTtlSeconds = eventTtlSeconds;
        this.pods = pods;
        this.strategies =
                new Strategies(serviceStrategy(services), pods, defaults, environment::now);
    }

    /**
     * @param converter between the versions of a kind
     * @param eventTtlSeconds {@code --event-ttl}
     * @param services addresses and ports of Services
     * @param pods the rules of pods
     * @param defaults checks the default values in schemas of custom resources
     */
    public static Registry create(
            ResourceTable table,
            Storage storage,
            Environment environment,
            VersionConverter converter,
            long eventTtlSeconds,
            ServiceSettings services,
            PodRules pods,
            SchemaCheck defaults) {
        BuiltInRegistry builder =
                new BuiltInRegistry(
                        storage, environment, converter, eventTtlSeconds, services, pods, defaults);
        table.all().forEach(builder::add);
        return builder.registry;
    }

    /** Creates the repair of what the Services of a registry from {@link #create} allocate. */
    public static ServiceRepair serviceRepair(
            Registry registry, InstantSource clock, ServiceRepair.Warnings warnings) {
        GenericStore services = (GenericStore) registry.store("", "services");
        return ((ServiceStrategy) services.strategy()).repair(registry, clock, warnings);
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

    private Strategy serviceStrategy(ServiceSettings services) {
        GroupVersionKind allocation = new GroupVersionKind("", "v1", "RangeAllocation");
        ResourceStorage ranges =
                storage.resource(
                        "",
                        "rangeallocations",
                        "ranges",
                        allocation,
                        allocation,
                        VersionConverter.SAME_SHAPE);
        NodePorts ports =
                new NodePorts(
                        ranges,
                        services.firstNodePort(),
                        services.nodePorts(),
                        environment.random());
        ClusterIps addresses =
                new ClusterIps(
                        services.ranges(),
                        () -> registry.store("networking.k8s.io", "ipaddresses"),
                        () -> registry.store("networking.k8s.io", "servicecidrs"),
                        environment.random());
        return new ServiceStrategy(addresses, ports);
    }

    private void add(ResourceDefinition definition) {
        GroupResource name = new GroupResource(definition.group(), definition.plural());
        if (!definition.isStored() || registry.find(name, "").isPresent()) {
            return;
        }
        GroupVersionKind hub = hubOf(definition);
        ResourceInfo info =
                new ResourceInfo(
                        name,
                        hub,
                        definition.namespaced(),
                        definition.subresource("status").isPresent(),
                        KindTraits.of(name),
                        FieldLabels.of(name.toString()));
        ResourceStorage objects =
                storages.computeIfAbsent(
                        definition.storagePrefix(),
                        prefix ->
                                storage.resource(
                                        definition.group(),
                                        definition.plural(),
                                        prefix,
                                        hub,
                                        definition.stored(),
                                        converter));
        long ttl = hub.kind().equals("Event") ? eventTtlSeconds : 0;
        GenericStore store = new GenericStore(info, strategies.of(name), environment, objects, ttl);
        registry.register(name, "", store);
        addSubresources(name, definition, store);
    }

    private void addSubresources(
            GroupResource name, ResourceDefinition definition, GenericStore store) {
        if (definition.subresource("status").isPresent()) {
            registry.register(name, "status", StatusStores.of(name, store, environment::now));
        }
        if (definition.subresource("scale").isPresent()) {
            registry.register(name, "scale", new ScaleStore(store, BuiltInRegistry::podSelector));
        }
        switch (name.toString()) {
            case "pods" -> {
                PodSubresources parts = new PodSubresources(store, pods);
                registry.register(name, "ephemeralcontainers", parts.ephemeralContainers());
                registry.register(name, "resize", parts.resize());
                registry.register(name, "binding", new BindingStore(name, store));
                registry.register(
                        name,
                        "eviction",
                        new EvictionStore(store, new DisruptionBudgets(registry)));
                GroupResource bindings = new GroupResource("", "bindings");
                registry.register(bindings, "", new BindingStore(bindings, store));
            }
            case "namespaces" ->
                    registry.register(
                            name,
                            "finalize",
                            new StatusStore(
                                    store,
                                    "finalize",
                                    NamespaceStrategy::restrictFinalize,
                                    NamespaceStrategy::validateFinalize));
            case "certificatesigningrequests.certificates.k8s.io" ->
                    registry.register(
                            name,
                            "approval",
                            new StatusStore(
                                    store,
                                    "approval",
                                    CertificateConditions.approval(environment::now)));
            case "resourceclaims.resource.k8s.io", "resourceclaimtemplates.resource.k8s.io" -> {
                registry.guard(name, "", new AdminAccess(registry));
                registry.guard(name, "status", new AdminAccess(registry));
            }
            default -> {}
        }
    }

    /** The selector of a workload, as its Scale shows it. */
    public static String podSelector(ObjectNode workload) {
        JsonNode selector = workload.path("spec").path("selector");
        return workload.path("kind").asString("").equals("ReplicationController")
                ? LabelSelector.ofLabels(selector).toString()
                : LabelSelector.of(selector).toString();
    }
}

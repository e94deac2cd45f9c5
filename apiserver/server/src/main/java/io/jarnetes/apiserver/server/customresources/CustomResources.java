package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.server.customresources.schema.SchemaDefaults;
import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema;
import io.jarnetes.apiserver.server.endpoints.encoding.TablePrinter;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.openapi.OpenApiV2;
import io.jarnetes.apiserver.server.openapi.OpenApiV3;
import io.jarnetes.apiserver.server.printers.Tables;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.registry.conversion.BuiltInConverter;
import io.jarnetes.apiserver.server.registry.managedfields.SchemaFieldManager;
import io.jarnetes.apiserver.server.reviews.HookClients;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the resources that CustomResourceDefinitions declare. It follows the definitions, accepts
 * their names, adds their resources to the built-in ones, and removes the instances of a definition
 * that is deleted.
 *
 * <p>A thousand stored definitions are a hundred megabytes, so the server is ready before it has
 * read them. Requests that depend on them wait, and so no client ever finds a custom resource
 * missing.
 */
@Singleton
public final class CustomResources implements ServedResources, AutoCloseable {

    private static final GroupResource DEFINITIONS =
            new GroupResource("apiextensions.k8s.io", "customresourcedefinitions");

    private static final int STATUS_WRITERS = 8;

    private final ResourceTable builtIn;
    private final CustomOpenApi openApi;
    private final Registry registry;
    private final Environment environment;
    private final CustomStores stores;
    private final CustomTypes types;
    private final HookClients hooks;
    private final VersionConverter converter;
    private final DefinitionWriter writer;
    private final InstanceCleanup cleanup;
    private final LocalServices services;
    private final Supervisor supervisor;
    private final Log log;
    private final Map<String, ObjectNode> definitions = new LinkedHashMap<>();
    private final Map<String, Installed> installed = new LinkedHashMap<>();

    /** Definitions whose status {@link #settle} has decided but nobody has written yet, by name. */
    private final Map<String, ObjectNode> decided = new LinkedHashMap<>();

    private boolean unpublished;
    private volatile ServedKinds served;
    private final CompletableFuture<Void> synced = new CompletableFuture<>();
    private @Nullable Informer informer;

    private record Installed(JsonNode spec, CustomDefinition definition) {}

    /**
     * Prepares everything; {@link #start} begins to follow the definitions.
     *
     * @param builtIn the resources that are always served
     * @param environment of the built-in resources
     * @param hooks calls webhooks that convert objects; closed with this
     */
    @Inject
    public CustomResources(
            ResourceTable builtIn,
            Schema schema,
            TreeCodec codec,
            Storage storage,
            Registry registry,
            Environment environment,
            Supervisor supervisor,
            HookClients hooks,
            Log log) {
        this.builtIn = builtIn;
        this.openApi = new CustomOpenApi(schema, builtIn);
        this.registry = registry;
        this.environment = environment;
        this.supervisor = supervisor;
        this.log = log;
        this.served = new ServedKinds(builtIn, Map.of(), Map.of());
        Defaulting defaulting = object -> SchemaDefaults.apply(object, schemaOf(object));
        this.types = new CustomTypes(schema, kind -> served.versions().get(kind));
        this.hooks = hooks;
        this.converter =
                new CustomConverter(
                        kind -> served.definitions().get(kind),
                        this::schemaOf,
                        hooks,
                        new BuiltInConverter(codec));
        this.stores =
                new CustomStores(
                        storage,
                        registry,
                        new Environment(
                                environment.clock(),
                                environment.random(),
                                defaulting,
                                new SchemaFieldManager(types, codec)),
                        converter);
        this.services = new LocalServices(registry);
        this.writer = new DefinitionWriter(registry, DEFINITIONS);
        this.cleanup = new InstanceCleanup(registry, writer, environment::now, log);
    }

    /** Begins to follow the definitions, unless a request has needed them already. */
    public synchronized void start() {
        if (informer != null || synced.isDone()) {
            return;
        }
        informer =
                Informer.start(
                        registry.store(DEFINITIONS.group(), DEFINITIONS.resource()),
                        new Definitions(),
                        supervisor,
                        log);
        informer.synced().thenRun(() -> synced.complete(null));
    }

    @Override
    public ResourceTable all() {
        return complete().table();
    }

    @Override
    public ResourceTable including(GroupVersion version, String resource) {
        return synced.isDone() || builtIn.find(version, resource).isPresent()
                ? served.table()
                : all();
    }

    /** What is served, once the stored definitions have been read. */
    private ServedKinds complete() {
        if (!synced.isDone()) {
            start();
        }
        try {
            synced.get();
            return served;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stillStarting();
        } catch (ExecutionException e) {
            throw stillStarting();
        }
    }

    private static ApiException stillStarting() {
        return ApiException.serviceUnavailable(
                "the request has been made before all known HTTP paths have been installed, please try again");
    }

    /** The types of everything that is served now, for server-side apply. */
    public Schema types() {
        return types;
    }

    /** Converts between the versions of everything that is served now. */
    public VersionConverter converter() {
        return converter;
    }

    /** The given codec, extended by the fields of custom resources. */
    public TreeCodec codec(TreeCodec codec) {
        return new CustomCodec(codec, this::schemaOf);
    }

    /** OpenAPI 3 of everything that is served now. */
    public OpenApiV3 openApiV3() {
        return openApi.v3(complete());
    }

    /** OpenAPI 2 of everything that is served now. */
    public OpenApiV2 openApiV2() {
        return openApi.v2(complete());
    }

    /** The given tables, extended by those of custom resources. */
    public TablePrinter tables(TablePrinter printer, Tables tables) {
        return new CustomTables(
                printer,
                () -> tables.columns("").getFirst(),
                definition -> {
                    CustomVersion version = served.versions().get(definition.gvk());
                    return version == null ? List.of() : version.columns();
                },
                environment.clock());
    }

    private @Nullable StructuralSchema schemaOf(ObjectNode object) {
        return schemaOf(GroupVersionKind.of(object));
    }

    private @Nullable StructuralSchema schemaOf(GroupVersionKind kind) {
        CustomVersion version = served.versions().get(kind);
        return version == null ? null : version.schema();
    }

    /** Receives the definitions; called only by the informer's thread. */
    private final class Definitions implements Informer.Sink {

        @Override
        public ObjectNode read(StoredObject definition) {
            return DeclaredSchema.read(definition);
        }

        @Override
        public void replace(Map<String, ObjectNode> objects) {
            definitions.clear();
            definitions.putAll(objects);
            List.copyOf(installed.keySet()).stream()
                    .filter(name -> !objects.containsKey(name))
                    .forEach(CustomResources.this::uninstall);
            prepareAll(objects);
            // Skip definitions that are accepted already: they stay so, and deciding on one
            // compares it with all others, of which there may be a thousand.
            objects.values().stream()
                    .filter(each ->
                            !DefinitionStatus.settled(each)
                                    || DefinitionStatus.has(each, "Terminating"))
                    .toList()
                    .forEach(CustomResources.this::settle);
            caughtUp();
        }

        @Override
        public void put(String key, ObjectNode object) {
            definitions.put(key, object);
            settle(object);
        }

        @Override
        public void remove(String key) {
            definitions.remove(key);
            uninstall(key);
            // Its names are free now, so others may get them.
            List.copyOf(definitions.values()).stream()
                    .filter(each -> !DefinitionStatus.settled(each))
                    .forEach(CustomResources.this::settle);
        }

        @Override
        public void caughtUp() {
            publishDecided();
        }
    }

    /**
     * Publishes the accepted definitions, and only then writes their conditions, so that whoever
     * sees the conditions can use the resource. The writes run in parallel, because otherwise
     * somebody who creates a thousand definitions would wait long for the last.
     */
    private void publishDecided() {
        publish();
        if (decided.isEmpty()) {
            return;
        }
        try (ExecutorService writers =
                Executors.newFixedThreadPool(STATUS_WRITERS, Thread.ofVirtual().factory())) {
            decided.forEach((name, wanted) -> writers.execute(() -> write(name, wanted)));
        }
        decided.clear();
    }

    /** Prepares all definitions; a thousand at the start are published once, not one by one. */
    private void prepareAll(Map<String, ObjectNode> objects) {
        for (Map.Entry<String, ObjectNode> each : objects.entrySet()) {
            if (DefinitionStatus.has(each.getValue(), "Established")) {
                try {
                    prepare(each.getKey(), each.getValue());
                } catch (RuntimeException e) {
                    log.debug(
                            "can't serve a custom resource yet",
                            "definition",
                            each.getKey(),
                            "err",
                            e);
                }
            }
        }
    }

    /** Decides on a definition; {@link #publishDecided} publishes and writes the result. */
    private void settle(ObjectNode definition) {
        String name = definition.path("metadata").path("name").asString("");
        try {
            boolean terminating = DefinitionStatus.has(definition, "Terminating");
            stores.terminating(resource(definition), terminating);
            if (terminating) {
                if (DefinitionStatus.has(definition, "Established")) {
                    prepare(name, definition);
                }
                publish();
                cleanup.begin(definition);
                return;
            }
            ObjectNode wanted = definition.deepCopy();
            List<ObjectNode> others =
                    definitions.entrySet().stream()
                            .filter(each -> !each.getKey().equals(name))
                            .map(Map.Entry::getValue)
                            .toList();
            DefinitionStatus.accept(wanted, others, environment.now());
            if (DefinitionStatus.has(wanted, "Established")) {
                prepare(name, definition);
            }
            if (!wanted.path("status").equals(definition.path("status"))) {
                decided.put(name, wanted);
                // Until the informer delivers the new status, the accepted names must count as
                // taken.
                definitions.put(name, wanted);
            }
        } catch (RuntimeException e) {
            log.error("can't serve a custom resource", "definition", name, "err", e);
        }
    }

    private static GroupResource resource(ObjectNode definition) {
        JsonNode spec = definition.path("spec");
        return new GroupResource(
                spec.path("group").asString(""), spec.path("names").path("plural").asString(""));
    }

    private void write(String name, ObjectNode wanted) {
        try {
            writer.update(
                    "status",
                    name,
                    next -> {
                        boolean same = Meta.generation(next) == Meta.generation(wanted);
                        if (same && !DefinitionStatus.has(next, "Terminating")) {
                            next.set("status", wanted.path("status"));
                        }
                    });
        } catch (ApiException e) {
            // Somebody else has changed the definition; the informer will deliver its new state.
            log.debug("can't write the status of a definition", "definition", name, "err", e);
        } catch (RuntimeException e) {
            log.error("can't write the status of a definition", "definition", name, "err", e);
        }
    }

    /** Creates the stores of a definition; {@link #publish} makes them available to requests. */
    private void prepare(String name, ObjectNode definition) {
        JsonNode spec = definition.path("spec");
        Installed present = installed.get(name);
        if (present != null && present.spec().equals(spec)) {
            return;
        }
        if (present != null) {
            stores.uninstall(present.definition());
        }
        CustomDefinition read = CustomDefinition.read(definition);
        stores.install(read);
        installed.put(name, new Installed(spec, read));
        unpublished = true;
    }

    private void uninstall(String name) {
        Installed present = installed.remove(name);
        if (present != null) {
            unpublished = true;
            publish();
            CustomDefinition gone = present.definition();
            gone.versions().forEach(version -> types.forget(gone.kind(version)));
            stores.uninstall(gone);
            stores.terminating(gone.resource(), false);
        }
    }

    private void publish() {
        if (!unpublished) {
            return;
        }
        unpublished = false;
        List<CustomDefinition> all =
                installed.values().stream().map(Installed::definition).toList();
        served = ServedKinds.of(builtIn, all);
        services.settle(all.stream().map(CustomDefinition::apiGroup).toList());
    }

    @Override
    public synchronized void close() {
        synced.completeExceptionally(new IllegalStateException("the server has stopped"));
        if (informer != null) {
            informer.close();
        }
        cleanup.close();
        hooks.close();
    }
}

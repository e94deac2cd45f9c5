package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.server.customresources.schema.EmbeddedObjects;
import io.jarnetes.apiserver.server.customresources.schema.SchemaDefaults;
import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema;
import io.jarnetes.apiserver.server.endpoints.encoding.TablePrinter;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.openapi.OpenApiDocuments;
import io.jarnetes.apiserver.server.openapi.OpenApiV2;
import io.jarnetes.apiserver.server.openapi.OpenApiV3;
import io.jarnetes.apiserver.server.printers.Tables;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInKinds;
import io.jarnetes.apiserver.server.registry.conversion.BuiltInConverter;
import io.jarnetes.apiserver.server.registry.managedfields.ManagedKinds;
import io.jarnetes.apiserver.server.registry.managedfields.SchemaFieldManager;
import io.jarnetes.apiserver.server.reviews.HookClients;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the resources that CustomResourceDefinitions declare, together with the built-in ones.
 * {@link DefinitionController} follows the definitions.
 *
 * <p>A thousand stored definitions are a hundred megabytes, so the server is ready before it has
 * read them. Requests that depend on them wait, and so no client ever finds a custom resource
 * missing. A request for one resource depends only on its own definition. With 1,000 definitions,
 * the first list after a restart therefore comes a third sooner. Discovery still waits for all of
 * them.
 */
@Singleton
public final class CustomResources implements ServedResources, OpenApiDocuments, AutoCloseable {

    private static final GroupResource DEFINITIONS =
            new GroupResource("apiextensions.k8s.io", "customresourcedefinitions");

    private final ResourceTable builtIn;
    private final CustomOpenApi openApi;
    private final Storage storage;
    private final Registry registry;
    private final Environment environment;
    private final CustomTypes types;
    private final HookClients hooks;
    private final CustomConverter converter;
    private final ManagedKinds managed;
    private final InstanceCleanup cleanup;
    private final DefinitionController controller;
    private final Metrics metrics;
    private final Supervisor supervisor;
    private final Log log;
    private volatile ServedKinds served;

    /** What the running request saw when it began. */
    private final ScopedValue<ServedKinds> pinned = ScopedValue.newInstance();

    private final LocalServices services;
    private final CompletableFuture<Void> synced = new CompletableFuture<>();
    private volatile @Nullable Informer informer;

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
            Metrics metrics,
            Supervisor supervisor,
            HookClients hooks,
            Log log) {
        this.builtIn = builtIn;
        this.openApi = new CustomOpenApi(schema, builtIn);
        this.storage = storage;
        this.registry = registry;
        this.environment = environment;
        this.metrics = metrics;
        this.supervisor = supervisor;
        this.log = log;
        this.served = new ServedKinds(builtIn, Map.of(), Map.of(), Map.of());
        Defaulting defaulting = object -> SchemaDefaults.apply(object, schemaOf(object));
        this.types = new CustomTypes(schema, this::versionOf);
        EmbeddedObjects embedded = new EmbeddedObjects(codec);
        this.hooks = hooks;
        this.converter =
                new CustomConverter(
                        kind -> knowing(kind).definitions().get(kind),
                        this::versionOf,
                        embedded,
                        hooks,
                        new BuiltInConverter(codec));
        this.managed = new CustomKinds(new BuiltInKinds(schema, codec), this::versionOf, converter);
        CustomStores stores =
                new CustomStores(
                        storage,
                        registry,
                        new Environment(
                                environment.clock(),
                                environment.random(),
                                defaulting,
                                new SchemaFieldManager(managed, codec)),
                        converter,
                        embedded);
        DefinitionWriter writer = new DefinitionWriter(registry, DEFINITIONS);
        this.cleanup = new InstanceCleanup(registry, writer, environment::now, log);
        this.services = new LocalServices(registry, supervisor, log);
        InstalledDefinitions installed =
                new InstalledDefinitions(builtIn, stores, types, services, now -> served = now);
        this.controller =
                new DefinitionController(installed, stores, writer, cleanup, environment, log);
    }

    /** Begins to follow the definitions, unless a request has needed them already. */
    public synchronized void start() {
        if (informer != null || synced.isDone()) {
            return;
        }
        registry.guard(
                DEFINITIONS, "", new FirstConditions(definitions(), environment.clock(), log));
        informer = Informer.start(definitions(), controller, metrics, supervisor, log);
        informer.synced().thenRun(() -> synced.complete(null));
    }

    /** Waits until the definitions are served as etcd has them now. */
    public void catchUp() {
        start();
        Informer running = informer;
        if (running != null) {
            running.catchUp(storage);
        }
    }

    @Override
    public ResourceTable known() {
        return served.table();
    }

    @Override
    public ResourceTable all() {
        return complete().table();
    }

    @Override
    public ResourceTable including(GroupVersion version, String resource) {
        if (pinned.isBound() && pinned.get().table().find(version, resource).isPresent()) {
            return pinned.get().table();
        }
        return current(version, resource).table();
    }

    @Override
    public Snapshot snapshot(GroupVersion version, String resource) {
        ServedKinds now = current(version, resource);
        return new Snapshot() {
            @Override
            public ResourceTable table() {
                return now.table();
            }

            @Override
            public Optional<Store> store(ResourceDefinition custom, String subresource) {
                return Optional.ofNullable(
                        now.stores().getOrDefault(custom.gvk(), Map.of()).get(subresource));
            }

            @Override
            public void run(Runnable task) {
                ScopedValue.where(pinned, now).run(task);
            }
        };
    }

    private ServedKinds current(GroupVersion version, String resource) {
        if (synced.isDone()) {
            return served;
        }
        if (DEFINITIONS.equals(new GroupResource(version.group(), resource))) {
            // The client may be about to wait for a definition to be established.
            start();
        }
        if (builtIn.find(version, resource).isPresent()) {
            return served;
        }
        boolean found =
                serveAhead(resource + "." + version.group())
                        && served.table().find(version, resource).isPresent();
        return found ? served : complete();
    }

    /**
     * Reads one definition from etcd, and serves it if it hasn't changed since the start. The
     * informer can't deliver an older state of such a one. Nothing follows its changes yet, so each
     * request reads it again.
     */
    private boolean serveAhead(String name) {
        try {
            StoredObject stored = definitions().get(RequestContext.internal(""), name, "");
            long start = storage.startRevision(DEFINITIONS.group(), DEFINITIONS.resource());
            return stored.revision() <= start
                    && controller.serveAhead(name, DeclaredSchema.read(stored));
        } catch (RuntimeException e) {
            log.debug("a request waits for all definitions", "definition", name, "err", e);
            return false;
        }
    }

    private Store definitions() {
        return registry.store(DEFINITIONS.group(), DEFINITIONS.resource());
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

    /** The types of everything that is served now, for checking the expressions of policies. */
    public Schema types() {
        return types;
    }

    /** Everything that is served now, for server-side apply. */
    public ManagedKinds managedKinds() {
        return managed;
    }

    /** Converts between the versions of everything that is served now. */
    public VersionConverter converter() {
        return converter;
    }

    /** The given codec, extended by the fields of custom resources. */
    public TreeCodec codec(TreeCodec codec) {
        return new CustomCodec(codec, this::versionOf);
    }

    @Override
    public OpenApiV3 openApiV3() {
        return openApi.v3(complete());
    }

    @Override
    public OpenApiV2 openApiV2() {
        return openApi.v2(complete());
    }

    /** The given tables, extended by those of custom resources. */
    public TablePrinter tables(TablePrinter printer, Tables tables) {
        return new CustomTables(
                printer,
                () -> tables.columns("").getFirst(),
                definition -> {
                    CustomVersion version = versionOf(definition.gvk());
                    return version == null ? List.of() : version.columns();
                },
                environment.clock());
    }

    private @Nullable StructuralSchema schemaOf(ObjectNode object) {
        CustomVersion version = versionOf(GroupVersionKind.of(object));
        return version == null ? null : version.schema();
    }

    private @Nullable CustomVersion versionOf(GroupVersionKind kind) {
        return knowing(kind).versions().get(kind);
    }

    /** The request's own snapshot, unless the kind was added or first read after that. */
    private ServedKinds knowing(GroupVersionKind kind) {
        ServedKinds own = pinned.orElse(served);
        return own.versions().containsKey(kind) ? own : served;
    }

    @Override
    public synchronized void close() {
        synced.completeExceptionally(new IllegalStateException("the server has stopped"));
        if (informer != null) {
            informer.close();
        }
        services.close();
        cleanup.close();
        hooks.close();
    }
}

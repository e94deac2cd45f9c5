package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.endpoints.connect.Connections;
import io.jarnetes.apiserver.server.endpoints.encoding.Accepted;
import io.jarnetes.apiserver.server.endpoints.encoding.Encoder;
import io.jarnetes.apiserver.server.endpoints.encoding.TablePrinter;
import io.jarnetes.apiserver.server.endpoints.encoding.Versions;
import io.jarnetes.apiserver.server.endpoints.request.ApiHandler;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.Served;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInRegistry;
import io.jarnetes.apiserver.server.registry.managedfields.ServerSideApply;
import io.jarnetes.apiserver.server.storage.ListForms;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.apiserver.server.webhook.LargeAnswers;
import jakarta.inject.Inject;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything below {@code /api/V/} and {@code /apis/G/V/}: finds the resource and passes the
 * request to its verb.
 */
public final class ResourceHandler implements ApiHandler {

    private static final Set<String> STATUS_WITHOUT_TABLE =
            Set.of("apiextensions.k8s.io", "apiregistration.k8s.io", "resource.k8s.io");

    private final ServedResources table;
    private final Registry registry;
    private final TreeCodec codec;
    private final VersionConverter converter;
    private final TablePrinter tables;
    private final ReadVerbs reads;
    private final WriteVerbs writes;
    private final DeleteVerbs deletes;
    private final @Nullable ConnectVerbs connects;
    private final ListForms forms = new ListForms();

    /**
     * @param table the resources that are served now; custom ones come and go
     * @param connections null for a server that never reaches a node or a Pod
     */
    @Inject
    public ResourceHandler(
            ServedResources table,
            Registry registry,
            @Served TreeCodec codec,
            VersionConverter converter,
            TablePrinter tables,
            Patcher patcher,
            ServerSideApply applier,
            AdmissionChain admission,
            Authorizer authorizer,
            WatchHandler watches,
            @Nullable Connections connections,
            InstantSource clock) {
        this.table = table;
        this.registry = registry;
        this.connects =
                connections == null ? null : new ConnectVerbs(connections, admission, authorizer);
        this.codec = codec;
        this.converter = converter;
        this.tables = tables;
        this.reads = new ReadVerbs(watches);
        this.writes =
                new WriteVerbs(
                        codec,
                        patcher,
                        new ApplyVerb(codec, applier, new CreationCheck(authorizer), clock),
                        new CreationCheck(authorizer),
                        admission);
        this.deletes = new DeleteVerbs(codec, admission, new UnsafeDeletion(authorizer));
    }

    @Override
    public void handle(ApiRequest request, ApiResponse response) throws Exception {
        RequestInfo info = request.info();
        GroupVersion version = new GroupVersion(info.apiGroup(), info.apiVersion());
        ServedResources.Snapshot snapshot = table.snapshot(version, info.resource());
        ResourceTable served = snapshot.table();
        ResourceDefinition definition = served.find(version, info.resource()).orElse(null);
        // Slashes at the start don't count for authorization, but no route has them.
        boolean rooted = !info.path().startsWith("//");
        if (rooted && definition == null && !custom(served, version)) {
            throw ApiException.noSuchResource();
        }
        if (!rooted
                || definition == null
                || (definition.custom() && !Route.reaches(definition, info))) {
            response.sendText(404, ApiResponse.PLAIN_TEXT, "404 page not found\n");
            return;
        }
        Route route = Route.of(definition, info, request.method());
        response.markRouted();
        BodyValues.reserve(request.body(), response);
        Warnings warnings = new Warnings();
        String deprecated =
                definition.deprecation().isEmpty()
                        ? Deprecations.of(definition.gvk())
                        : definition.deprecation();
        if (deprecated != null) {
            response.addHeader("Warning", Warnings.header(deprecated));
        }
        try {
            run(route, request, response, warnings, snapshot, definition);
        } catch (ApiException refused) {
            warnings.headers().forEach(each -> response.addHeader(each.getKey(), each.getValue()));
            throw refused;
        }
    }

    private void run(
            Route route,
            ApiRequest request,
            ApiResponse response,
            Warnings warnings,
            ServedResources.Snapshot served,
            ResourceDefinition definition)
            throws InterruptedException {
        RequestInfo info = request.info();
        if (route.lacksName(info)) {
            // It was authorized as a request for the collection.
            throw ApiException.badRequest("name must be provided");
        }
        Supplier<ResourceCall> call = () -> call(served, definition, request, response, warnings);
        switch (route) {
            case GET -> served.run(() -> ReadVerbs.get(call.get()));
            case LIST -> served.run(() -> ReadVerbs.list(call.get()));
            // A watch ends when its definition changes, and shouldn't keep all others in memory.
            case WATCH -> reads.watch(call.get());
            case CREATE -> write(served, () -> writes.create(call.get()));
            case UPDATE -> write(served, () -> writes.update(call.get()));
            case PATCH -> write(served, () -> writes.patch(call.get()));
            case DELETE, DELETE_COLLECTION -> served.run(() -> deletes.handle(route, call.get()));
            case LOG, STREAM, PROXY -> {
                if (connects == null) {
                    throw ApiException.badRequest(
                            "this API shows only what etcd has stored: logs, exec, attach,"
                                    + " port-forward and proxy need a node, and no address from the"
                                    + " data is ever dialled");
                }
                connects.handle(route, definition, request, response, warnings);
            }
        }
    }

    private static void write(ServedResources.Snapshot served, Runnable verb) {
        LargeAnswers.keptDuring(() -> served.run(verb));
    }

    private ResourceCall call(
            ServedResources.Snapshot served,
            ResourceDefinition definition,
            ApiRequest request,
            ApiResponse response,
            Warnings warnings) {
        RequestInfo info = request.info();
        GroupVersionKind kind = definition.gvk();
        ResourceDefinition shown = definition;
        if (!info.subresource().isEmpty()) {
            Subresource sub =
                    definition
                            .subresource(info.subresource())
                            .orElseThrow(ApiException::noSuchResource);
            kind = sub.kind();
            shown = withKind(definition, kind);
        }
        boolean elsewhere = !kind.equals(definition.gvk());
        GroupVersionKind hub = elsewhere ? kind : BuiltInRegistry.hubOf(definition);
        Versions versions = new Versions(codec, converter, hub, shown);
        Encoder encoder =
                new Encoder(
                        codec,
                        tables,
                        shown,
                        versions,
                        Accepted.of(
                                request,
                                codec.hasProtobuf(kind),
                                hasTable(definition, info.subresource())),
                        new Query(request.query()).text("includeObject"),
                        forms);
        return new ResourceCall(
                request,
                shown,
                store(served, definition, info),
                versions,
                encoder,
                new BodyWriter(request, response, warnings),
                response);
    }

    private Store store(
            ServedResources.Snapshot served, ResourceDefinition definition, RequestInfo info) {
        GroupResource name = new GroupResource(definition.group(), definition.plural());
        Optional<Store> store =
                definition.custom()
                        ? served.store(definition, info.subresource())
                        : registry.find(name, info.subresource());
        if (store.isPresent()) {
            return store.get();
        }
        String what =
                info.resource() + (info.subresource().isEmpty() ? "" : "/" + info.subresource());
        throw ApiException.notSupportedYet(
                new GroupResource(definition.group(), what),
                info.verb(),
                "it is not implemented yet");
    }

    /** Reviews, and subresources other than status and scale, have no Table form. */
    private static boolean hasTable(ResourceDefinition definition, String subresource) {
        return switch (subresource) {
            case "" -> definition.allows("list");
            case "status" -> !STATUS_WITHOUT_TABLE.contains(definition.group());
            default -> subresource.equals("scale");
        };
    }

    private static ResourceDefinition withKind(ResourceDefinition of, GroupVersionKind kind) {
        return new ResourceDefinition(
                kind.group(),
                kind.version(),
                of.plural(),
                kind.kind(),
                of.singular(),
                of.namespaced(),
                of.verbs(),
                of.shortNames(),
                of.categories(),
                of.subresources(),
                of.storagePrefix(),
                of.stored(),
                of.served(),
                of.custom(),
                of.deprecation());
    }

    /** Whether a group has only custom resources. */
    private static boolean custom(ResourceTable served, GroupVersion version) {
        return served.all().stream()
                .filter(each -> each.group().equals(version.group()))
                .allMatch(ResourceDefinition::custom);
    }
}

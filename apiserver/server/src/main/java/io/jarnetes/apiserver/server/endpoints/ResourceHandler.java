package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.endpoints.connect.ConnectChecks;
import io.jarnetes.apiserver.server.endpoints.connect.ConnectOptions;
import io.jarnetes.apiserver.server.endpoints.encoding.Accepted;
import io.jarnetes.apiserver.server.endpoints.encoding.Encoder;
import io.jarnetes.apiserver.server.endpoints.encoding.TablePrinter;
import io.jarnetes.apiserver.server.endpoints.encoding.Versions;
import io.jarnetes.apiserver.server.endpoints.request.ApiHandler;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.Served;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.kinds.BuiltInRegistry;
import io.jarnetes.apiserver.server.registry.managedfields.ServerSideApply;
import io.jarnetes.apiserver.server.storage.ListForms;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything below {@code /api/V/} and {@code /apis/G/V/}: finds the resource and passes the
 * request to its verb.
 */
public final class ResourceHandler implements ApiHandler {

    private final ServedResources table;
    private final Registry registry;
    private final TreeCodec codec;
    private final VersionConverter converter;
    private final TablePrinter tables;
    private final ReadVerbs reads;
    private final WriteVerbs writes;
    private final DeleteVerbs deletes;
    private final ConnectChecks connections;
    private final ListForms forms = new ListForms();
    private final AdmissionChain admission;

    /**
     * @param table the resources that are served now; custom ones come and go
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
            InstantSource clock) {
        this.table = table;
        this.registry = registry;
        this.connections = new ConnectChecks(registry, clock);
        this.admission = admission;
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
        this.deletes = new DeleteVerbs(codec, admission);
    }

    @Override
    public void handle(ApiRequest request, ApiResponse response) throws Exception {
        RequestInfo info = request.info();
        GroupVersion version = new GroupVersion(info.apiGroup(), info.apiVersion());
        ResourceTable served = table.including(version, info.resource());
        if (!served.has(version)) {
            if (served.group(version.group()).isPresent() && !custom(served, version)) {
                throw ApiException.noSuchResource();
            }
            pageNotFound(response);
            return;
        }
        ResourceDefinition definition = served.find(version, info.resource()).orElse(null);
        if (definition == null && !custom(served, version)) {
            throw ApiException.noSuchResource();
        }
        if (definition == null || definition.custom() && !reaches(definition, info)) {
            pageNotFound(response);
            return;
        }
        Warnings warnings = new Warnings();
        String deprecated =
                definition.deprecation().isEmpty()
                        ? Deprecations.of(definition.gvk())
                        : definition.deprecation();
        if (deprecated != null) {
            response.addHeader("Warning", Warnings.header(deprecated));
        }
        try {
            Subresource sub = definition.subresource(info.subresource()).orElse(null);
            if (sub != null) {
                admitConnection(sub, request, response, warnings);
                if (connections.answered(request, response)) {
                    return;
                }
            }
            handle(call(served, definition, request, response, warnings));
        } catch (ApiException refused) {
            warnings.headers().forEach(each -> response.addHeader(each.getKey(), each.getValue()));
            throw refused;
        }
    }

    /** Runs admission for requests that connect to a pod, a node or a service. */
    private void admitConnection(
            Subresource sub, ApiRequest request, ApiResponse response, Warnings warnings) {
        RequestInfo info = request.info();
        if (!ConnectChecks.SUBRESOURCES.contains(sub.name()) || sub.name().equals("log")) {
            return;
        }
        AdmissionAttributes attributes =
                new AdmissionAttributes(
                        Operation.CONNECT,
                        info.apiGroup(),
                        info.apiVersion(),
                        sub.kind().kind(),
                        info.resource(),
                        info.subresource(),
                        info.namespace(),
                        info.name(),
                        ConnectOptions.read(sub.kind(), request),
                        null,
                        null,
                        false,
                        request.user(),
                        warnings,
                        response::annotate);
        admission.mutate(attributes);
        admission.validate(attributes);
    }

    private void handle(ResourceCall call) throws Exception {
        switch (call.request().method()) {
            case "GET" -> reads.handle(call);
            case "POST" -> writes.create(call);
            case "PUT" -> writes.update(call);
            case "PATCH" -> writes.patch(call);
            case "DELETE" -> deletes.handle(call);
            default -> throw ApiException.methodNotAllowed();
        }
    }

    private ResourceCall call(
            ResourceTable served,
            ResourceDefinition definition,
            ApiRequest request,
            ApiResponse response,
            Warnings warnings) {
        RequestInfo info = request.info();
        GroupVersionKind kind = definition.gvk();
        List<String> verbs = definition.verbs();
        ResourceDefinition shown = definition;
        if (!info.subresource().isEmpty()) {
            Subresource sub =
                    definition
                            .subresource(info.subresource())
                            .orElseThrow(ApiException::noSuchResource);
            kind = sub.kind();
            verbs = sub.verbs();
            shown = withKind(definition, kind);
        }
        checkVerb(definition, info, verbs, request.method());
        boolean elsewhere = !kind.equals(definition.gvk());
        GroupVersionKind hub = elsewhere ? kind : BuiltInRegistry.hubOf(served, definition);
        Versions versions = new Versions(codec, converter, hub, shown);
        Encoder encoder =
                new Encoder(
                        codec,
                        tables,
                        shown,
                        versions,
                        Accepted.of(request, codec.hasProtobuf(kind)),
                        new Query(request.query()).text("includeObject"),
                        forms);
        return new ResourceCall(
                request,
                shown,
                store(definition, info),
                versions,
                encoder,
                new BodyWriter(request, response, warnings),
                response);
    }

    private Store store(ResourceDefinition definition, RequestInfo info) {
        GroupResource name = new GroupResource(definition.group(), definition.plural());
        Optional<Store> store = registry.find(name, info.subresource(), definition.version());
        if (store.isPresent()) {
            return store.get();
        }
        if (ConnectChecks.SUBRESOURCES.contains(info.subresource())) {
            throw ConnectChecks.needsRealNode(info);
        }
        String what =
                info.resource() + (info.subresource().isEmpty() ? "" : "/" + info.subresource());
        throw ApiException.notSupportedYet(
                new GroupResource(definition.group(), what),
                info.verb(),
                "it is not implemented yet");
    }

    /**
     * Checks that a path has the method. As in upstream's routes, its methods follow from the
     * resource's verbs.
     */
    private static void checkVerb(
            ResourceDefinition definition, RequestInfo info, List<String> verbs, String method) {
        boolean named = !info.name().isEmpty() && info.parts().size() > 1;
        boolean scoped = !definition.namespaced() || !info.namespace().isEmpty();
        boolean misplaced =
                !definition.namespaced()
                        && !info.namespace().isEmpty()
                        && !info.resource().equals("namespaces");
        // The path across all namespaces exists only for resources that can be listed.
        boolean unlisted = !scoped && !named && !verbs.contains("list");
        if (misplaced || unlisted || (named && !scoped)) {
            throw ApiException.noSuchResource();
        }
        boolean watchPath = info.verb().equals("watch") && !method.equals("GET");
        boolean exists =
                switch (method) {
                    case "GET" -> named ? verbs.contains("get") && scoped : verbs.contains("list");
                    case "POST" ->
                            verbs.contains("create")
                                    && scoped
                                    && named == !info.subresource().isEmpty();
                    case "PUT" -> named && scoped && verbs.contains("update");
                    case "PATCH" -> named && scoped && verbs.contains("patch");
                    case "DELETE" ->
                            named
                                    ? verbs.contains("delete") && scoped
                                    : verbs.contains("deletecollection") && scoped;
                    default -> false;
                };
        if (!exists || watchPath) {
            throw ApiException.methodNotAllowed();
        }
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

    /**
     * Whether the path exists: across all namespaces, custom resources can only be listed and
     * watched.
     */
    private static boolean reaches(ResourceDefinition definition, RequestInfo info) {
        return definition.namespaced()
                ? !info.namespace().isEmpty() || List.of("list", "watch").contains(info.verb())
                : info.namespace().isEmpty();
    }

    private static void pageNotFound(ApiResponse response) {
        byte[] body = "404 page not found\n".getBytes(StandardCharsets.US_ASCII);
        response.start(
                404,
                List.of(
                        Map.entry("Content-Type", "text/plain; charset=utf-8"),
                        Map.entry("X-Content-Type-Options", "nosniff"),
                        Map.entry("Content-Length", Integer.toString(body.length))));
        response.write(body);
        response.end();
    }
}

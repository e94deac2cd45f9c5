package io.jarnetes.apiserver.server.routes;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.discovery.OtherServers;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.http.answers.Answers;
import io.jarnetes.apiserver.server.http.answers.Documents;
import io.jarnetes.apiserver.server.http.answers.PathMux;
import io.jarnetes.apiserver.server.openapi.OpenApiDocuments;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.base.compatibility.EffectiveVersion;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.simulated.WebhookSkip;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** All paths that aren't resources. */
public final class NonResourcePaths {

    private static final Set<String> VERSION_TYPES =
            Set.of("application/json", "application/*", "*/*");

    private final PathMux mux = new PathMux();

    @Inject
    NonResourcePaths(
            HealthPaths health,
            IssuerPaths issuer,
            DiscoveryPaths discovery,
            OpenApiPaths openApi,
            Metrics metrics) {
        health.install(mux);
        installVersion(mux, discovery.release());
        mux.handle("/metrics", (q, r) -> metrics(r, metrics));
        mux.handle("/metrics/slis", (q, r) -> metrics(r, new Metrics()));
        issuer.install(mux);
        discovery.install(mux);
        openApi.install(mux);
        mux.handle("/flagz", NonResourcePaths::zPages);
        mux.handle("/statusz", NonResourcePaths::zPages);
        mux.handle("/", this::root);
        mux.handle("/index.html", this::root);
    }

    /** Only the version, discovery and OpenAPI, for a server that stands alone. */
    public static PathMux documents(
            ResourceTable builtIn,
            ServedResources served,
            OpenApiDocuments openApi,
            PublicAddress address,
            Documents documents) {
        PathMux mux = new PathMux();
        installVersion(mux, builtIn.release());
        OtherServers none = new OtherServers() {};
        new DiscoveryPaths(
                        builtIn,
                        served,
                        none,
                        address,
                        documents,
                        () -> Optional.of("etcd doesn't store metrics"))
                .install(mux);
        new OpenApiPaths(openApi, none).install(mux);
        return mux;
    }

    /** Serves a JSON document that is made anew for each request. */
    public void addReport(String path, Supplier<JsonNode> report) {
        mux.handle(path, (request, response) -> json(request, response, report.get(), false));
    }

    public PathMux mux() {
        return mux;
    }

    private static void installVersion(PathMux mux, EffectiveVersion version) {
        for (String path : List.of("/version", "/version/")) {
            mux.handle(path, (request, response) -> version(request, response, version));
        }
    }

    /** Sends the version as JSON, the only type that upstream has for it. */
    private static void version(
            ApiRequest request, ApiResponse response, EffectiveVersion version) {
        String accept = String.join(",", request.headers().all("Accept"));
        boolean taken =
                accept.isBlank()
                        || Stream.of(accept.split(","))
                                .map(each -> each.split(";", -1)[0].strip())
                                .anyMatch(VERSION_TYPES::contains);
        if (!taken) {
            throw ApiException.notAcceptable(List.of("application/json"));
        }
        json(request, response, ServerVersion.tree(version), true);
    }

    private static void json(
            ApiRequest request, ApiResponse response, JsonNode tree, boolean indented) {
        Answers.onlyGet(request);
        Answers.json(response, 200, Answers.tree(tree, indented));
    }

    private static void metrics(ApiResponse response, Metrics metrics) {
        byte[] body = metrics.text().getBytes(StandardCharsets.UTF_8);
        response.start(
                200,
                List.of(
                        Map.entry("Content-Type", Metrics.CONTENT_TYPE),
                        Map.entry("Content-Length", String.valueOf(body.length))));
        response.write(body);
        response.end();
    }

    private static void zPages(ApiRequest request, ApiResponse response) {
        Answers.text(response, 501, request.path() + " is not supported yet\n");
    }

    private void root(ApiRequest request, ApiResponse response) {
        TreeSet<String> paths = new TreeSet<>(mux.paths());
        paths.remove("/");
        paths.remove("/version/");
        paths.remove("/index.html");
        paths.remove("/api/");
        paths.remove(HealthPaths.DAMAGE);
        paths.remove(WebhookSkip.REPORT_PATH);
        paths.remove("/.well-known/openid-configuration/");
        paths.remove("/openid/v1/jwks/");
        ArrayNode array = Trees.array();
        paths.forEach(array::add);
        JsonNode tree = Trees.object().set("paths", array);
        Answers.json(response, 200, Answers.tree(tree, true));
    }
}

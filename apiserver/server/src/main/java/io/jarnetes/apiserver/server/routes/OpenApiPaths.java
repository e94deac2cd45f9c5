package io.jarnetes.apiserver.server.routes;

import io.jarnetes.apiserver.server.discovery.OtherServers;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.http.answers.Answers;
import io.jarnetes.apiserver.server.http.answers.PathMux;
import io.jarnetes.apiserver.server.openapi.OpenApiDocuments;
import io.jarnetes.apiserver.server.openapi.OpenApiV2;
import io.jarnetes.kubemodel.Trees;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code /openapi/v3}: the index, and a document for each group and version; {@code /openapi/v2}:
 * everything in one document, as JSON or protobuf.
 */
final class OpenApiPaths {

    private static final String PREFIX = "/openapi/v3/";

    private static final Set<String> JSON_TYPES =
            Set.of("application/json", "application/*", "*/*");
    private static final String PROTOBUF = "application/com.github.proto-openapi.spec.v2";
    private static final String PROTOBUF_V3 = "application/com.github.proto-openapi.spec.v3";
    private static final String PROTOBUF_ANSWER = PROTOBUF + ".v1.0+protobuf";

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private final OpenApiDocuments documents;
    private final OtherServers others;

    /**
     * @param documents the documents of this server
     * @param others the URLs of the documents of aggregated servers
     */
    @Inject
    OpenApiPaths(OpenApiDocuments documents, OtherServers others) {
        this.documents = documents;
        this.others = others;
    }

    void install(PathMux mux) {
        mux.handle("/openapi/v3", this::index);
        mux.handle(PREFIX, this::index);
        mux.handlePrefix(PREFIX, this::document);
        mux.handle("/openapi/v2", this::whole);
    }

    private void whole(ApiRequest request, ApiResponse response) {
        String accept = String.join(",", request.headers().all("Accept"));
        boolean protobuf = accept.contains(PROTOBUF);
        if (!protobuf && !takesJson(accept)) {
            notAcceptable(response);
            return;
        }
        OpenApiV2.Encoded document =
                protobuf ? documents.openApiV2().protobuf() : documents.openApiV2().json();
        String tag = '"' + document.tag() + '"';
        List<Map.Entry<String, String>> headers =
                List.of(Map.entry("ETag", tag), Map.entry("Vary", "Accept"));
        if (tag.equals(request.headers().first("If-None-Match"))) {
            response.start(304, headers);
            response.end();
            return;
        }
        String type = protobuf ? PROTOBUF_ANSWER : "application/json";
        Answers.bytes(response, 200, type, document.bytes(), headers);
    }

    /** Whether the Accept header allows JSON. */
    private static boolean takesJson(String accept) {
        return accept.isBlank()
                || Stream.of(accept.split(","))
                        .map(each -> each.split(";", -1)[0].strip())
                        .anyMatch(JSON_TYPES::contains);
    }

    /** Upstream sends this status without a body. */
    private static void notAcceptable(ApiResponse response) {
        response.start(406, List.of());
        response.end();
    }

    private void index(ApiRequest request, ApiResponse response) {
        byte[] index = documents.openApiV3().index();
        Map<String, String> more = others.openApi();
        if (!more.isEmpty() && MAPPER.readTree(index) instanceof ObjectNode tree) {
            ObjectNode paths = Trees.child(tree, "paths");
            more.forEach((path, url) -> paths.putObject(path).put("serverRelativeURL", url));
            index = tree.toString().getBytes(StandardCharsets.UTF_8);
        }
        Answers.bytes(response, 200, "text/plain; charset=utf-8", index, List.of());
    }

    private void document(ApiRequest request, ApiResponse response) {
        String path = request.path().substring(PREFIX.length());
        byte[] document = documents.openApiV3().document(path).orElse(null);
        if (document == null) {
            // Upstream sends this status without a body.
            response.start(404, List.of());
            response.end();
            return;
        }
        String accept = String.join(",", request.headers().all("Accept"));
        // This server has no protobuf form of version 3. Clients that ask for it can read JSON,
        // too.
        if (!takesJson(accept) && !accept.contains(PROTOBUF_V3)) {
            notAcceptable(response);
            return;
        }
        String hash = documents.openApiV3().hash(path);
        String given = request.query().getOrDefault("hash", List.of("")).getFirst();
        if (!given.isEmpty() && !given.equals(hash)) {
            response.start(
                    301,
                    List.of(
                            Map.entry("ETag", '"' + hash + '"'),
                            Map.entry("Vary", "Accept"),
                            Map.entry("Content-Type", "application/json"),
                            Map.entry("Location", PREFIX + path + "?hash=" + hash)));
            response.end();
            return;
        }
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        headers.add(Map.entry("ETag", '"' + hash + '"'));
        headers.add(Map.entry("Vary", "Accept"));
        // The document for a given hash never changes.
        if (given.equals(hash)) {
            headers.add(Map.entry("Cache-Control", "public, immutable"));
        }
        if (('"' + hash + '"').equals(request.headers().first("If-None-Match"))) {
            response.start(304, headers);
            response.end();
            return;
        }
        Answers.bytes(response, 200, "application/json", document, headers);
    }
}

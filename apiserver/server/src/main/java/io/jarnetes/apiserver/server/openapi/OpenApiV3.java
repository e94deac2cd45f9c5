package io.jarnetes.apiserver.server.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import io.jarnetes.apiserver.schema.ApiGroup;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.server.discovery.ETag;
import io.jarnetes.apiserver.server.openapi.Parameters.Parameter;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** OpenAPI 3: an index and a document for each group and version. */
public final class OpenApiV3 {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final CustomSchemas schema;
    private final ResourceTable table;
    private final String version;
    private final Map<String, byte[]> documents;
    private final Map<String, byte[]> custom = new ConcurrentHashMap<>();
    private final Supplier<Map<String, Optional<GroupVersion>>> names =
            Suppliers.memoize(this::names);
    private volatile byte @Nullable [] index;

    /**
     * @param version the value of {@code info.version}, such as {@code 1.36}; hashes depend on it
     */
    public OpenApiV3(Schema schema, ResourceTable table, String version) {
        this(new CustomSchemas(schema, List.of()), table, version, new ConcurrentHashMap<>());
    }

    private OpenApiV3(
            CustomSchemas schema,
            ResourceTable table,
            String version,
            Map<String, byte[]> documents) {
        this.schema = schema;
        this.table = table;
        this.version = version;
        this.documents = documents;
    }

    /**
     * The same documents, and those of custom resources.
     *
     * @param resources the whole table, with custom resources
     */
    public OpenApiV3 with(CustomSchemas schemas, ResourceTable resources) {
        return new OpenApiV3(schemas, resources, version, documents);
    }

    /** The index {@code /openapi/v3}: the paths of all documents, with their hashes. */
    public byte[] index() {
        byte[] made = index;
        if (made == null) {
            made = GoJson.compact(addresses());
            index = made;
        }
        return made;
    }

    private ObjectNode addresses() {
        ObjectNode node = NODES.objectNode();
        ObjectNode paths = node.putObject("paths");
        for (String path : names.get().keySet()) {
            String address = "/openapi/v3/" + path + "?hash=" + hash(path);
            paths.putObject(path).put("serverRelativeURL", address);
        }
        return node;
    }

    /** Document names: {@code api}, {@code api/v1}, {@code apis/apps}, {@code apis/apps/v1} … */
    private Map<String, Optional<GroupVersion>> names() {
        Map<String, Optional<GroupVersion>> names = new TreeMap<>();
        for (String plain :
                List.of(
                        ".well-known/openid-configuration",
                        "api",
                        "apis",
                        "openid/v1/jwks",
                        "version")) {
            names.put(plain, Optional.empty());
        }
        for (ApiGroup group : table.groups()) {
            boolean onlyCustom = true;
            for (ApiGroup.ApiVersion served : group.versions()) {
                GroupVersion found = new GroupVersion(group.name(), served.version());
                onlyCustom &= schema.isCustom(found);
                names.put(found.path().substring(1), Optional.of(found));
            }
            if (!group.name().isEmpty() && !onlyCustom) {
                names.put("apis/" + group.name(), Optional.empty());
            }
        }
        return names;
    }

    /**
     * A hash of everything that a document depends on. It changes when the document does, but needs
     * no rendering.
     *
     * @param path a document's name, such as {@code apis/apps/v1}
     */
    public String hash(String path) {
        StringBuilder basis = new StringBuilder(version).append('\n').append(path).append('\n');
        Optional<GroupVersion> found = names.get().getOrDefault(path, Optional.empty());
        found.ifPresent(v -> {
            table.in(v).forEach(d -> basis.append(d).append('\n'));
            basis.append(schema.fingerprint(v));
        });
        return ETag.of(basis.toString().getBytes(UTF_8));
    }

    /**
     * A document as compact JSON.
     *
     * @param path its name, such as {@code apis/apps/v1}
     * @return empty if there is no document of that name
     */
    public Optional<byte[]> document(String path) {
        Optional<GroupVersion> found = names.get().get(path);
        if (found == null) {
            return Optional.empty();
        }
        boolean own = found.filter(schema::isCustom).isPresent();
        return Optional.of(
                (own ? custom : documents)
                        .computeIfAbsent(path, p -> GoJson.line(render(p, found))));
    }

    private ObjectNode render(String path, Optional<GroupVersion> found) {
        Parameters parameters = new Parameters(schema);
        Map<String, List<Operation>> operations = new TreeMap<>();
        String tag;
        if (found.isPresent()) {
            Operations of = new Operations(schema, parameters, found.get());
            for (ResourceDefinition definition : table.in(found.get())) {
                if (schema.type(definition.gvk()).isPresent()) {
                    of.add(definition);
                }
            }
            operations.putAll(of.paths());
            tag = OperationNames.tagName(found.get());
        } else {
            tag = Roots.tag(path);
            operations.put("/" + path + "/", List.of(Roots.operation(path)));
        }
        return document(operations, tag, found.stream().toList());
    }

    private ObjectNode document(
            Map<String, List<Operation>> operations, String tag, List<GroupVersion> versions) {
        Definitions definitions = new Definitions(schema, true, versions);
        ObjectNode document = NODES.objectNode().put("openapi", "3.0.0");
        document.putObject("info").put("title", "Kubernetes").put("version", version);
        ObjectNode paths = document.putObject("paths");
        Set<String> used = new LinkedHashSet<>();
        operations.forEach((path, all) -> {
            ObjectNode item = paths.putObject(path);
            Set<Parameter> common = common(all);
            for (Operation operation : all) {
                item.set(operation.method(), write(operation, tag, common, definitions));
                used.addAll(List.of(operation.body(), operation.answer()));
            }
            if (!common.isEmpty()) {
                parameters(item.putArray("parameters"), List.copyOf(common));
            }
        });
        used.remove("");
        ObjectNode components = document.putObject("components");
        if (!used.isEmpty()) {
            components.set("schemas", definitions.closure(used));
        }
        components
                .putObject("securitySchemes")
                .putObject("BearerToken")
                .put("type", "apiKey")
                .put("description", "Bearer Token authentication")
                .put("name", "authorization")
                .put("in", "header");
        return document;
    }

    /** The parameters that all operations of a path share. They are written once, at the path. */
    static Set<Parameter> common(List<Operation> operations) {
        Set<Parameter> common = new LinkedHashSet<>(operations.getFirst().parameters());
        operations.forEach(o -> common.retainAll(o.parameters()));
        return common;
    }

    private static void parameters(ArrayNode array, List<Parameter> parameters) {
        for (Parameter parameter : parameters) {
            ObjectNode node =
                    array.addObject()
                            .put("name", parameter.name())
                            .put("in", parameter.in())
                            .put("description", parameter.description());
            if (parameter.in().equals("path")) {
                node.put("required", true);
            }
            node.putObject("schema").put("type", parameter.type()).put("uniqueItems", true);
        }
    }

    private static ObjectNode write(
            Operation operation, String tag, Set<Parameter> common, Definitions definitions) {
        ObjectNode node = NODES.objectNode();
        node.putArray("tags").add(tag);
        node.put("description", operation.description()).put("operationId", operation.id());
        List<Parameter> own = new ArrayList<>(operation.parameters());
        own.removeAll(common);
        if (!own.isEmpty()) {
            parameters(node.putArray("parameters"), own);
        }
        body(operation, node, definitions);
        ObjectNode responses = node.putObject("responses");
        for (int code : operation.codes()) {
            answer(operation, responses.putObject(String.valueOf(code)), code, definitions);
        }
        responses.putObject("401").put("description", "Unauthorized");
        Trees.putUnlessEmpty(node, "x-kubernetes-action", operation.action());
        if (operation.kind() != null) {
            node.putObject("x-kubernetes-group-version-kind")
                    .put("group", operation.kind().group())
                    .put("version", operation.kind().version())
                    .put("kind", operation.kind().kind());
        }
        return node;
    }

    private static void body(Operation operation, ObjectNode node, Definitions definitions) {
        if (operation.body().isEmpty()) {
            return;
        }
        ObjectNode body = node.putObject("requestBody");
        ObjectNode content = body.putObject("content");
        operation
                .consumes()
                .forEach(
                        t -> content.putObject(t).set("schema", definitions.ref(operation.body())));
        if (operation.bodyRequired()) {
            body.put("required", true);
        }
    }

    private static void answer(
            Operation operation, ObjectNode response, int code, Definitions definitions) {
        response.put("description", Roots.statusText(code));
        ObjectNode content = response.putObject("content");
        for (String type : operation.produces()) {
            ObjectNode media = content.putObject(type);
            if (operation.answer().isEmpty()) {
                media.putObject("schema").put("type", "string");
            } else {
                media.set("schema", definitions.ref(operation.answer()));
            }
        }
    }
}

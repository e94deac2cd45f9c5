package io.jarnetes.apiserver.server.openapi;

import io.jarnetes.apiserver.schema.ExtendedSchema;
import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The built-in types and those of custom resources. The schema of a custom resource is published as
 * it is in its definition, so its fields have no types here.
 */
public final class CustomSchemas extends ExtendedSchema {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final String OBJECT_META = TypeNames.META + "ObjectMeta";
    private static final String LIST_META = TypeNames.META + "ListMeta";

    private final Map<String, Resource> resources = new HashMap<>();
    private final Map<String, Resource> lists = new HashMap<>();
    private final Set<GroupVersion> versions = new HashSet<>();

    /**
     * A custom resource in one version.
     *
     * @param schema its {@code openAPIV3Schema}
     * @param selectable the fields by which lists can be restricted, such as {@code spec.color}
     */
    public record Resource(
            ResourceDefinition definition, SchemaText schema, List<String> selectable) {}

    public CustomSchemas(Schema builtIn, Collection<Resource> all) {
        super(builtIn);
        for (Resource resource : all) {
            GroupVersionKind kind = resource.definition().gvk();
            GroupVersionKind list = kind.groupVersion().kind(resource.definition().listKind());
            String name = typeName(kind);
            resources.put(name, resource);
            lists.put(typeName(list), resource);
            add(kind, name, OBJECT_META, "");
            add(list, typeName(list), LIST_META, name);
            versions.add(kind.groupVersion());
        }
    }

    /** {@code com.example.v1.Widget} for a Widget of {@code example.com/v1}. */
    private static String typeName(GroupVersionKind kind) {
        List<String> parts = new ArrayList<>(Arrays.asList(kind.group().split("\\.")));
        Collections.reverse(parts);
        return String.join(".", parts) + "." + kind.version() + "." + kind.kind();
    }

    private void add(GroupVersionKind kind, String name, String metadata, String items) {
        List<FieldSchema> fields = new ArrayList<>();
        fields.add(reference("metadata", metadata));
        if (!items.isEmpty()) {
            fields.add(reference("items", items));
        }
        TypeSchema type = TypeSchema.custom(name, false, fields);
        add(type);
        add(kind, type);
    }

    private static FieldSchema reference(String name, String type) {
        return FieldSchema.custom(name, FieldSchema.Shape.SINGLE, ScalarType.OBJECT, type);
    }

    /** Whether a version has only custom resources. */
    boolean isCustom(GroupVersion version) {
        return versions.contains(version);
    }

    /** Everything that the document of a version depends on besides its resources. */
    String fingerprint(GroupVersion version) {
        StringBuilder all = new StringBuilder();
        resources.values().stream()
                .filter(each -> each.definition().groupVersion().equals(version))
                .map(each ->
                        each.definition().plural() + each.schema().digest() + each.selectable())
                .sorted()
                .forEach(all::append);
        return all.toString();
    }

    /** The definition of a custom type; empty for built-in ones. */
    Optional<ObjectNode> definition(String name, boolean v3) {
        Resource resource = resources.get(name);
        if (resource != null) {
            return Optional.of(selectable(object(resource, v3), resource));
        }
        Resource listed = lists.get(name);
        return listed == null
                ? Optional.empty()
                : Optional.of(selectable(list(listed, v3), listed));
    }

    private static ObjectNode selectable(ObjectNode node, Resource resource) {
        if (!resource.selectable().isEmpty()) {
            ArrayNode fields = node.putArray("x-kubernetes-selectable-fields");
            resource.selectable().forEach(path -> fields.addObject().put("fieldPath", path));
        }
        return node;
    }

    private ObjectNode object(Resource resource, boolean v3) {
        JsonNode schema = resource.schema().tree();
        ObjectNode node = NODES.objectNode();
        boolean preserves = schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(false);
        if (schema.isEmpty() || preserves && !v3) {
            // If a single property were declared, kubectl would refuse all others as unknown.
            node.put("type", "object");
        } else {
            node.setAll(v3 ? SchemaForms.v3(schema) : SchemaForms.v2(schema));
            SchemaForms.embedded(node, v3, embedded -> embed(embedded, v3));
            ObjectNode properties = NODES.objectNode();
            head(properties, "Standard object's metadata. ", "metadata", OBJECT_META, v3);
            node.path("properties")
                    .properties()
                    .forEach(each -> properties.putIfAbsent(each.getKey(), each.getValue()));
            node.set("properties", properties);
        }
        kind(node, resource.definition().gvk());
        return node;
    }

    /**
     * Completes the schema of an embedded object: it has the fields that every object has, and must
     * name its kind.
     */
    private void embed(ObjectNode schema, boolean v3) {
        ObjectNode properties = schema.withObjectProperty("properties");
        head(properties, "Standard object's metadata. ", "metadata", OBJECT_META, v3);
        ArrayNode required = schema.withArrayProperty("required");
        for (String name : List.of("kind", "apiVersion")) {
            if (required.valueStream().noneMatch(each -> each.asString("").equals(name))) {
                required.add(name);
            }
        }
    }

    private ObjectNode list(Resource resource, boolean v3) {
        ResourceDefinition definition = resource.definition();
        String kind = definition.kind();
        ObjectNode node = NODES.objectNode();
        node.put("description", definition.listKind() + " is a list of " + kind)
                .put("type", "object");
        node.putArray("required").add("items");
        ObjectNode properties = node.putObject("properties");
        head(properties, "Standard list metadata. ", "types-kinds", LIST_META, v3);
        properties
                .putObject("items")
                .put("description", "List of " + definition.plural() + ". " + conventions(""))
                .put("type", "array")
                .putObject("items")
                .put("$ref", folder(v3) + typeName(definition.gvk()));
        kind(node, definition.groupVersion().kind(definition.listKind()));
        return node;
    }

    /** Adds the fields that every object has. */
    private void head(
            ObjectNode properties, String text, String anchor, String metadata, boolean v3) {
        TypeSchema any = require(TypeNames.META + "Status");
        for (String name : List.of("apiVersion", "kind")) {
            FieldSchema field = any.field(name);
            if (field != null) {
                properties
                        .putObject(name)
                        .put("description", descriptions().of(any, field))
                        .put("type", "string");
            }
        }
        ObjectNode meta = properties.putObject("metadata");
        meta.put("description", text + conventions("#" + anchor));
        (v3 ? meta.putArray("allOf").addObject() : meta).put("$ref", folder(v3) + metadata);
    }

    private static String conventions(String anchor) {
        String folder = "https://git.k8s.io/community/contributors/devel/sig-architecture/";
        return "More info: " + folder + "api-conventions.md" + anchor;
    }

    private static String folder(boolean v3) {
        return v3 ? "#/components/schemas/" : "#/definitions/";
    }

    private static void kind(ObjectNode node, GroupVersionKind kind) {
        node.putArray("x-kubernetes-group-version-kind")
                .addObject()
                .put("group", kind.group())
                .put("kind", kind.kind())
                .put("version", kind.version());
    }
}

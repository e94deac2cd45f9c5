package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.apiserver.schema.codec.DecodeException.Part;
import io.jarnetes.kubemodel.GoJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The codec over a schema; what the schema does not know is treated as a custom resource. */
final class SchemaCodec implements TreeCodec {
    private static final String OBJECT_META = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta";
    private static final String NO_VERSION_KIND = "couldn't get version/kind; json parse error: ";

    /**
     * Versions for which the schema has no protobuf numbers, because they share those of another
     * version: Kubernetes 1.34 stores the objects of resource.k8s.io as v1beta2.
     */
    private static final Map<GroupVersion, GroupVersion> SAME_NUMBERS =
            Map.of(
                    new GroupVersion("resource.k8s.io", "v1beta2"),
                    new GroupVersion("resource.k8s.io", "v1"));

    private final Schema schema;
    private final WireLayout layout;

    SchemaCodec(Schema schema) {
        this.schema = schema;
        this.layout = new WireLayout(schema);
    }

    @Override
    public Decoded decode(byte[] body, MediaType type, GroupVersionKind expected)
            throws DecodeException {
        return decode(body, type, expected, kind -> false);
    }

    @Override
    public Decoded decode(
            byte[] body,
            MediaType type,
            GroupVersionKind expected,
            Predicate<GroupVersionKind> alike)
            throws DecodeException {
        if (type == MediaType.PROTOBUF) {
            return decodeProtobuf(body, expected, alike);
        }
        RawTree document = read(body, type);
        JsonNode tree = document.tree();
        if (tree instanceof ObjectNode object && alike.test(GroupVersionKind.of(object))) {
            object.put("apiVersion", expected.apiVersion()).put("kind", expected.kind());
        }
        checkNamed(tree, expected, body);
        Decoded decoded = decode(document, expected, true);
        if (document.infinite()) {
            // Only raw JSON can still have that number, and Go's clients couldn't read it there.
            GoNumbers.checkFinite(decoded.object());
        }
        return decoded;
    }

    /** Checks that an object without a Go type names its own kind and version. */
    private void checkNamed(JsonNode tree, GroupVersionKind expected, byte[] body)
            throws DecodeException {
        if (!(tree.isObject() || tree.isNull()) || schema.type(expected).isPresent()) {
            return;
        }
        if (tree.path("kind").asString("").isEmpty()) {
            throw new DecodeException(
                    Part.KIND,
                    "Object 'Kind' is missing in '"
                            + new String(body, StandardCharsets.UTF_8)
                            + "'");
        }
        if (tree.path("apiVersion").asString("").isEmpty()) {
            throw new DecodeException(
                    Part.API_VERSION,
                    "the API version in the data () does not match the expected API version ("
                            + expected.apiVersion()
                            + ")");
        }
    }

    private Decoded decodeProtobuf(
            byte[] body, GroupVersionKind expected, Predicate<GroupVersionKind> alike)
            throws DecodeException {
        ProtoDecoder.Envelope envelope = ProtoDecoder.envelope(body);
        GroupVersion version =
                envelope.apiVersion().isEmpty()
                        ? expected.groupVersion()
                        : GroupVersion.parse(envelope.apiVersion());
        GroupVersionKind declared =
                version.kind(envelope.kind().isEmpty() ? expected.kind() : envelope.kind());
        GroupVersionKind kind = alike.test(declared) ? expected : declared;
        TypeSchema type = inProtobuf(kind).orElseThrow(() -> notRegistered(kind));
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        tree.put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
        tree.setAll(new ProtoDecoder(schema).struct(type, envelope.raw()));
        return decode(tree, expected);
    }

    static DecodeException notRegistered(GroupVersionKind kind) {
        return new DecodeException(
                "no kind \""
                        + kind.kind()
                        + "\" is registered for version \""
                        + kind.apiVersion()
                        + "\" in scheme \"pkg/api/legacyscheme/scheme.go:30\"");
    }

    private static RawTree read(byte[] body, MediaType type) throws DecodeException {
        try {
            return RawTree.read(body, type);
        } catch (DecodeException e) {
            throw type == MediaType.JSON
                    ? new DecodeException(Part.KIND, NO_VERSION_KIND + e.getMessage())
                    : e;
        }
    }

    @Override
    public Decoded decode(ObjectNode tree, GroupVersionKind expected) throws DecodeException {
        return decode(new RawTree(tree, List.of(), List.of(), false), expected, true);
    }

    /** Like {@link #decode}, but the result is canonical. */
    Decoded decodeStored(ObjectNode tree, GroupVersionKind expected) throws DecodeException {
        return decode(new RawTree(tree, List.of(), List.of(), false), expected, false);
    }

    private Decoded decode(RawTree document, GroupVersionKind expected, boolean keepsEmpty)
            throws DecodeException {
        // For null, Go leaves its target as it was, which is an empty object.
        JsonNode raw =
                document.tree().isNull() ? JsonNodeFactory.instance.objectNode() : document.tree();
        if (!(raw instanceof ObjectNode object)) {
            throw new DecodeException(
                    Part.KIND,
                    NO_VERSION_KIND
                            + "json: cannot unmarshal "
                            + goName(raw)
                            + " into Go value of type struct { APIVersion string"
                            + " \"json:\\\"apiVersion,omitempty\\\"\"; Kind string"
                            + " \"json:\\\"kind,omitempty\\\"\" }");
        }
        ObjectNode named = named(object, expected);
        Problems problems = new Problems();
        GroupVersionKind kind = GroupVersionKind.of(named);
        Optional<TypeSchema> type = schema.type(kind);
        if (type.isEmpty() && !kind.equals(expected) && schema.type(expected).isPresent()) {
            throw notRegistered(kind);
        }
        ObjectNode converted = convert(named, type, problems, keepsEmpty);
        return new Decoded(converted, StrictErrors.inOrder(document, problems.unknownPaths()));
    }

    /** The name that Go's JSON errors have for the type of a value. */
    private static String goName(JsonNode value) {
        return value.isBoolean() ? "bool" : value.getNodeType().name().toLowerCase(Locale.ROOT);
    }

    /** The object with {@code kind} and {@code apiVersion}, taken from {@code expected}. */
    private static ObjectNode named(ObjectNode object, GroupVersionKind expected)
            throws DecodeException {
        for (String field : List.of("apiVersion", "kind")) {
            JsonNode value = object.path(field);
            if (!value.isMissingNode() && !value.isNull() && !value.isString()) {
                throw new DecodeException(
                        Part.KIND,
                        NO_VERSION_KIND
                                + "json: cannot unmarshal "
                                + goName(value)
                                + " into Go struct field ."
                                + field
                                + " of type string");
            }
        }
        String version = object.path("apiVersion").asString("");
        if (version.indexOf('/') != version.lastIndexOf('/')) {
            throw new DecodeException(Part.KIND, "unexpected GroupVersion string: " + version);
        }
        GroupVersionKind own = GroupVersionKind.of(object);
        boolean complete = !own.kind().isEmpty() && object.path("apiVersion").isString();
        if (complete && !own.version().isEmpty()) {
            return object;
        }
        ObjectNode named = JsonNodeFactory.instance.objectNode();
        named.setAll(object);
        named.put("kind", own.kind().isEmpty() ? expected.kind() : own.kind());
        if (own.version().isEmpty()) {
            named.put("apiVersion", expected.apiVersion());
        }
        return named;
    }

    private ObjectNode convert(
            ObjectNode object, Optional<TypeSchema> type, Problems problems, boolean keepsEmpty)
            throws DecodeException {
        Converter converter =
                new Converter(schema::require, problems, false, keepsEmpty && type.isPresent());
        return type.isPresent()
                ? converter.struct(type.get(), object)
                : custom(object, converter, problems);
    }

    /** Custom resources keep every field; their keys are sorted, as Go's maps are. */
    private ObjectNode custom(ObjectNode object, Converter converter, Problems problems)
            throws DecodeException {
        ObjectNode sorted = (ObjectNode) GoJson.sorted(GoNumbers.of(object));
        if (sorted.get("metadata") instanceof ObjectNode metadata) {
            problems.enterKey("metadata");
            ObjectNode typed = converter.struct(schema.require(OBJECT_META), metadata);
            problems.leave();
            sorted.set("metadata", GoJson.sorted(typed));
        } else if (sorted.hasNonNull("metadata")) {
            throw new DecodeException(
                    "json: cannot unmarshal "
                            + goName(sorted.get("metadata"))
                            + " into Go value of type v1.ObjectMeta");
        }
        return sorted;
    }

    @Override
    public boolean isWellTyped(byte[] json, GroupVersionKind kind) {
        return schema.type(kind).filter(type -> TypeCheck.passes(schema, type, json)).isPresent();
    }

    @Override
    public ObjectNode canonical(ObjectNode object) {
        try {
            return convert(object, schema.type(GroupVersionKind.of(object)), new Problems(), false);
        } catch (DecodeException e) {
            throw new IllegalArgumentException(
                    GroupVersionKind.of(object)
                            + " has a value of the wrong type: "
                            + e.getMessage(),
                    e);
        }
    }

    @Override
    public byte[] encode(ObjectNode object, MediaType type) {
        return encodeCanonical(canonical(object), type);
    }

    @Override
    public byte[] encodeCanonical(ObjectNode object, MediaType type) {
        return switch (type) {
            case JSON -> GoJson.line(object);
            case YAML -> YamlWriter.write(object);
            case PROTOBUF -> new ProtoEncoder(schema, layout).envelope(message(object), object);
        };
    }

    @Override
    public byte[] protobufItem(ObjectNode object) {
        GroupVersionKind kind = GroupVersionKind.of(object);
        TypeSchema list = message(kind.groupVersion().kind(kind.kind() + "List"));
        return new ProtoEncoder(schema, layout).item(list, message(kind), object);
    }

    @Override
    public byte[] protobufListHead(ObjectNode head, long itemsBytes) {
        return new ProtoEncoder(schema, layout).listHead(message(head), head, itemsBytes);
    }

    @Override
    public byte[] protobufListEnd() {
        return new ProtoEncoder(schema, layout).listEnd();
    }

    private TypeSchema message(ObjectNode object) {
        return message(GroupVersionKind.of(object));
    }

    private TypeSchema message(GroupVersionKind kind) {
        return inProtobuf(kind)
                .orElseThrow(() -> new IllegalArgumentException(kind + " has no protobuf form"));
    }

    @Override
    public StoredDecoder stored() {
        return new StoredDecoder(schema, this);
    }

    @Override
    public boolean hasProtobuf(GroupVersionKind kind) {
        return inProtobuf(kind).isPresent();
    }

    Optional<TypeSchema> inProtobuf(GroupVersionKind kind) {
        GroupVersion numbered = SAME_NUMBERS.getOrDefault(kind.groupVersion(), kind.groupVersion());
        return schema.type(numbered.kind(kind.kind())).filter(TypeSchema::protobuf);
    }
}

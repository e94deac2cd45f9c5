package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Presence;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.kubemodel.GoJson;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns a tree as it was parsed into the tree that Go would write after reading it. It decodes and
 * encodes each struct in one step.
 */
final class Converter {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Function<String, TypeSchema> types;
    private final Problems problems;
    private final boolean anyCase;
    private final boolean keepsEmpty;

    /**
     * @param types by the names with which fields refer to them
     * @param anyCase whether a field's name may be in any case, as in Go's own encoding/json
     * @param keepsEmpty whether empty lists, maps and bytes stay, as they do in a request
     */
    Converter(
            Function<String, TypeSchema> types,
            Problems problems,
            boolean anyCase,
            boolean keepsEmpty) {
        this.types = types;
        this.problems = problems;
        this.anyCase = anyCase;
        this.keepsEmpty = keepsEmpty;
    }

    ObjectNode struct(TypeSchema type, ObjectNode raw) throws DecodeException {
        @Nullable JsonNode[] slots = new JsonNode[type.fields().size()];
        for (Map.Entry<String, JsonNode> entry : raw.properties()) {
            int at = indexOf(type, entry.getKey());
            if (at < 0) {
                problems.unknown(entry.getKey());
            } else if (!entry.getValue().isNull()) {
                problems.enter(type, type.fields().get(at).name());
                slots[at] = field(type, type.fields().get(at), entry.getValue());
                problems.leave();
            }
        }
        Conversions.apply(type, slots);
        ObjectNode struct = NODES.objectNode();
        for (int i = 0; i < slots.length; i++) {
            FieldSchema field = type.fields().get(i);
            JsonNode value = slots[i];
            if (value == null || value.isNull() || isOmitted(field, value)) {
                value = zero(field);
            }
            if (value != null) {
                struct.set(field.name(), value);
            }
        }
        return struct;
    }

    private int indexOf(TypeSchema type, String name) {
        if (!anyCase) {
            return type.indexOf(name);
        }
        return IntStream.range(0, type.fields().size())
                .filter(i -> type.fields().get(i).name().equalsIgnoreCase(name))
                .findFirst()
                .orElse(-1);
    }

    /** Whether Go treats this value like a missing one. */
    private boolean isOmitted(FieldSchema field, JsonNode value) {
        if (field.shape() != Shape.SINGLE) {
            // Protobuf cannot tell an empty list from none, so Go reads back null; but a List's
            // items are filled in by the server itself.
            boolean ofList = field.name().equals("items") && field.presence() == Presence.ALWAYS;
            return value.isEmpty()
                    && !ofList
                    && !keepsEmpty
                    && field.presence() != Presence.POINTER;
        }
        return field.presence() == Presence.OMIT_ZERO
                && switch (field.type()) {
                    case STRING -> value.stringValue().isEmpty();
                    case BYTES -> value.stringValue().isEmpty() && !keepsEmpty;
                    case BOOLEAN -> !value.booleanValue();
                    case INT32, INT64 -> value.longValue() == 0;
                    case DOUBLE -> value.doubleValue() == 0;
                    default -> false;
                };
    }

    /** What Go writes for a field that is not set, or null for nothing. */
    private @Nullable JsonNode zero(FieldSchema field) throws DecodeException {
        return switch (field.presence()) {
            case OMIT_ZERO, POINTER -> null;
            case NULLABLE -> NODES.nullNode();
            case ALWAYS -> field.shape() == Shape.SINGLE ? zeroValue(field) : NODES.nullNode();
        };
    }

    private JsonNode zeroValue(FieldSchema field) throws DecodeException {
        return switch (field.type()) {
            case STRING -> NODES.stringNode("");
            case BOOLEAN -> NODES.booleanNode(false);
            case INT32, INT64, INT_OR_STRING -> NODES.numberNode(0L);
            case DOUBLE -> NODES.numberNode(0L);
            case QUANTITY -> NODES.stringNode("0");
            case DURATION -> NODES.stringNode("0s");
            case BYTES, TIME, MICRO_TIME, RAW_OBJECT, ANY -> NODES.nullNode();
            case OBJECT -> struct(types.apply(field.ref()), NODES.objectNode());
        };
    }

    JsonNode field(TypeSchema in, FieldSchema field, JsonNode raw) throws DecodeException {
        return switch (field.shape()) {
            case SINGLE -> value(in, field, raw);
            case LIST -> list(in, field, raw);
            case MAP, MAP_OF_LISTS -> map(in, field, raw);
        };
    }

    private JsonNode list(TypeSchema in, FieldSchema field, JsonNode raw) throws DecodeException {
        if (!raw.isArray()) {
            throw mismatch(in, raw, "[]" + goType(field));
        }
        ArrayNode list = NODES.arrayNode();
        for (JsonNode item : raw) {
            problems.enterItem(list.size());
            list.add(item.isNull() ? zeroValue(field) : value(in, field, item));
            problems.leave();
        }
        return list;
    }

    private JsonNode map(TypeSchema in, FieldSchema field, JsonNode raw) throws DecodeException {
        boolean lists = field.shape() == Shape.MAP_OF_LISTS;
        if (!raw.isObject()) {
            throw mismatch(in, raw, "map[string]" + (lists ? "[]" : "") + goType(field));
        }
        Map<String, JsonNode> sorted = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : raw.properties()) {
            problems.enterKey(entry.getKey());
            JsonNode value = entry.getValue();
            if (value.isNull()) {
                // Protobuf has no null for bytes, so Go reads them back as empty.
                boolean bytes = field.type() == ScalarType.BYTES && !keepsEmpty;
                sorted.put(
                        entry.getKey(),
                        lists ? NODES.nullNode() : bytes ? NODES.stringNode("") : zeroValue(field));
            } else {
                sorted.put(
                        entry.getKey(), lists ? list(in, field, value) : value(in, field, value));
            }
            problems.leave();
        }
        ObjectNode map = NODES.objectNode();
        sorted.forEach(map::set);
        return map;
    }

    private JsonNode value(TypeSchema in, FieldSchema field, JsonNode raw) throws DecodeException {
        if (raw.isPojo()) {
            return raw; // JsonText: written by this converter or by Go
        }
        return switch (field.type()) {
            case STRING -> {
                if (!raw.isString()) {
                    throw mismatch(in, raw, goType(field));
                }
                yield raw;
            }
            case BOOLEAN -> {
                if (!raw.isBoolean()) {
                    throw mismatch(in, raw, "bool");
                }
                yield raw;
            }
            case INT32 -> integer(in, raw, Integer.MIN_VALUE, Integer.MAX_VALUE, "int32");
            case INT64 -> integer(in, raw, Long.MIN_VALUE, Long.MAX_VALUE, "int64");
            case DOUBLE -> {
                if (!raw.isNumber()) {
                    throw mismatch(in, raw, "float64");
                }
                if (!GoNumbers.isFinite(raw)) {
                    throw mismatch(in, "number " + GoJson.number(raw), "float64");
                }
                yield GoNumbers.rewritten(raw.numberValue().doubleValue());
            }
            case BYTES, TIME, MICRO_TIME, DURATION -> {
                if (raw.isArray() && field.type() == ScalarType.BYTES) {
                    yield bytes(in, raw);
                }
                if (!raw.isString()) {
                    throw mismatch(
                            in, raw, field.type() == ScalarType.BYTES ? "[]uint8" : "string");
                }
                yield Scalars.text(in, field, raw);
            }
            case QUANTITY -> Scalars.text(in, field, raw);
            case INT_OR_STRING ->
                    raw.isString()
                            ? raw
                            : integer(in, raw, Integer.MIN_VALUE, Integer.MAX_VALUE, "int32");
            case RAW_OBJECT -> raw;
            case ANY -> any(in, field, raw);
            case OBJECT -> {
                if (!(raw instanceof ObjectNode object)) {
                    throw mismatch(in, raw, goType(field));
                }
                yield struct(types.apply(field.ref()), object);
            }
        };
    }

    /** Go also reads bytes from a list of numbers. */
    private JsonNode bytes(TypeSchema in, JsonNode list) throws DecodeException {
        byte[] bytes = new byte[list.size()];
        for (int i = 0; i < bytes.length; i++) {
            JsonNode item = list.get(i);
            bytes[i] = item.isNull() ? 0 : (byte) integer(in, item, 0, 255, "uint8").intValue();
        }
        return NODES.stringNode(Base64.getEncoder().encodeToString(bytes));
    }

    /** JSONSchemaPropsOr…: a schema, a list of schemas, a bool or strings. */
    private JsonNode any(TypeSchema in, FieldSchema field, JsonNode raw) throws DecodeException {
        if (field.ref().isEmpty()) {
            // A default, an allowed value or an example, which Go parses and writes again.
            return GoNumbers.rewritten(raw);
        }
        TypeSchema type = types.apply(field.ref());
        if (raw instanceof ObjectNode object) {
            return struct(type, object);
        }
        boolean strings = field.name().equals("dependencies");
        if (!strings && !field.name().equals("items")) {
            if (!raw.isBoolean()) {
                throw new DecodeException("boolean or JSON schema expected");
            }
            return raw;
        }
        // Go takes any other value, and an empty list, for none.
        if (!raw.isArray() || raw.isEmpty()) {
            return NODES.nullNode();
        }
        return list(
                in,
                strings
                        ? FieldSchema.custom(field.name(), Shape.LIST, ScalarType.STRING, "")
                        : FieldSchema.custom(
                                field.name(), Shape.LIST, ScalarType.OBJECT, field.ref()),
                raw);
    }

    private JsonNode integer(TypeSchema in, JsonNode raw, long least, long most, String goType)
            throws DecodeException {
        if (!raw.isNumber()) {
            throw mismatch(in, raw, goType);
        }
        if (!raw.isIntegralNumber()
                || !raw.canConvertToLong()
                || raw.longValue() < least
                || raw.longValue() > most) {
            throw mismatch(in, "number " + GoJson.number(raw), goType);
        }
        // One node type for whole numbers, so that trees compare by value.
        return NODES.numberNode(raw.longValue());
    }

    private DecodeException mismatch(TypeSchema in, JsonNode raw, String goType) {
        String kind =
                switch (raw.getNodeType()) {
                    case STRING -> "string";
                    case NUMBER -> "number";
                    case BOOLEAN -> "bool";
                    case ARRAY -> "array";
                    default -> "object";
                };
        return mismatch(in, kind, goType);
    }

    private DecodeException mismatch(TypeSchema in, String kind, String goType) {
        String path = problems.fieldPath();
        String target = path.isEmpty() ? "value" : "struct field " + in.goName() + "." + path;
        return new DecodeException(
                "json: cannot unmarshal " + kind + " into Go " + target + " of type " + goType);
    }

    private static String goType(FieldSchema field) {
        return switch (field.type()) {
            case STRING -> field.ref().contains(".") ? field.ref() : "string";
            case BOOLEAN -> "bool";
            case INT32 -> "int32";
            case INT64 -> "int64";
            case DOUBLE -> "float64";
            case BYTES -> "[]uint8";
            case QUANTITY -> "resource.Quantity";
            case TIME -> "v1.Time";
            case MICRO_TIME -> "v1.MicroTime";
            case DURATION -> "v1.Duration";
            case INT_OR_STRING -> "intstr.IntOrString";
            case RAW_OBJECT -> "runtime.RawExtension";
            case ANY -> "v1.JSON";
            case OBJECT -> {
                String[] parts = field.ref().split("\\.");
                yield parts[parts.length - 2] + "." + parts[parts.length - 1];
            }
        };
    }
}

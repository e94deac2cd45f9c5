package io.jarnetes.base.yaml;

import io.jarnetes.text.GoFloat;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Decoded YAML as JSON: keys become strings, whole floats become whole numbers. */
final class JsonTrees {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonTrees() {}

    static JsonNode of(@Nullable Object value) throws YamlException {
        return switch (value) {
            case null -> NODES.nullNode();
            case Boolean flag -> NODES.booleanNode(flag);
            case Long number -> NODES.numberNode(number);
            case BigInteger number -> NODES.numberNode(number);
            case Double real -> {
                if (!Double.isFinite(real)) {
                    throw new YamlException("json: unsupported value: " + GoFloat.of(real));
                }
                yield number(real);
            }
            case List<?> items -> {
                ArrayNode array = NODES.arrayNode();
                for (Object item : items) {
                    array.add(of(item));
                }
                yield array;
            }
            case Map<?, ?> map -> object(map);
            default -> NODES.stringNode(value.toString());
        };
    }

    /** Converts to plain Java values, without Jackson's types. */
    static @Nullable Object values(JsonNode tree) {
        return switch (tree.getNodeType()) {
            case OBJECT -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                tree.properties().forEach(e -> map.put(e.getKey(), values(e.getValue())));
                yield map;
            }
            case ARRAY -> {
                List<@Nullable Object> items = new ArrayList<>();
                tree.forEach(item -> items.add(values(item)));
                yield items;
            }
            case STRING -> tree.stringValue();
            case BOOLEAN -> tree.booleanValue();
            case NUMBER -> tree.numberValue();
            default -> null;
        };
    }

    private static ObjectNode object(Map<?, ?> map) throws YamlException {
        Map<String, JsonNode> sorted = new TreeMap<>();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            sorted.put(key(entry.getKey(), entry.getValue()), of(entry.getValue()));
        }
        ObjectNode object = NODES.objectNode();
        sorted.forEach(object::set);
        return object;
    }

    private static String key(@Nullable Object key, @Nullable Object value) throws YamlException {
        return switch (key) {
            case String text -> text;
            case Long number -> number.toString();
            case Boolean flag -> flag.toString();
            case Double real when real.isNaN() -> ".nan";
            case Double real when real.isInfinite() -> real > 0 ? ".inf" : "-.inf";
            // Go prints float keys with the precision of 32 bits.
            case Double real ->
                    number(Double.parseDouble(Float.toString(real.floatValue()))).asString();
            case null, default ->
                    throw new YamlException(
                            "unsupported map key of type: "
                                    + (key == null ? "%!s(<nil>)" : "uint64")
                                    + ", key: "
                                    + GoSyntax.of(key)
                                    + ", value: "
                                    + GoSyntax.of(value));
        };
    }

    /** Go writes a float without a fraction as a whole number, and reads it back as one. */
    static JsonNode number(double real) {
        BigDecimal exact = new BigDecimal(Double.toString(real)).stripTrailingZeros();
        boolean whole = real == Math.rint(real) && Math.abs(real) < 1e21;
        if (!whole) {
            return NODES.numberNode(exact);
        }
        BigInteger integer = exact.toBigIntegerExact();
        return integer.bitLength() < Long.SIZE
                ? NODES.numberNode(integer.longValue())
                : NODES.numberNode(integer);
    }
}

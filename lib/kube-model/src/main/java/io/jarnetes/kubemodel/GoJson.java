package io.jarnetes.kubemodel;

import io.jarnetes.base.yaml.Nesting;
import io.jarnetes.text.GoFloat;
import io.jarnetes.text.JsonQuote;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes trees byte for byte as Go's encoding/json does: {@code <>&} escaped, floats Go's way. */
public final class GoJson {
    static final JsonFactory FACTORY =
            Nesting.factory()
                    .characterEscapes(new Escapes())
                    .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
                    .build();

    private GoJson() {}

    /** Compact JSON and a line feed, as upstream's serializer ends every object. */
    public static byte[] line(JsonNode tree) {
        ByteArrayOutputStream out = write(tree);
        out.write('\n');
        return out.toByteArray();
    }

    /** Compact JSON. */
    public static byte[] compact(JsonNode tree) {
        return write(tree).toByteArray();
    }

    /** {@link #compact} as a string. */
    public static String text(JsonNode tree) {
        return new String(compact(tree), StandardCharsets.UTF_8);
    }

    /** A copy as it comes out of Go's untyped maps: keys are sorted, and fractions are doubles. */
    public static JsonNode sorted(JsonNode node) {
        if (node instanceof ObjectNode object) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            String last = "";
            boolean ordered = true;
            for (Map.Entry<String, JsonNode> each : object.properties()) {
                copy.set(each.getKey(), sorted(each.getValue()));
                ordered &= last.compareTo(each.getKey()) <= 0;
                last = each.getKey();
            }
            return ordered ? copy : reordered(copy);
        }
        if (node instanceof ArrayNode array) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            array.forEach(item -> copy.add(sorted(item)));
            return copy;
        }
        if (node.isFloatingPointNumber() && Double.isFinite(node.numberValue().doubleValue())) {
            return JsonNodeFactory.instance.numberNode(node.doubleValue());
        }
        return node;
    }

    private static ObjectNode reordered(ObjectNode object) {
        Map<String, JsonNode> fields = new TreeMap<>();
        object.properties().forEach(each -> fields.put(each.getKey(), each.getValue()));
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        fields.forEach(copy::set);
        return copy;
    }

    /** The lines that {@code json.MarshalIndent} writes. */
    public static List<String> lines(JsonNode tree, String step) {
        return new String(indent(compact(tree), step), StandardCharsets.UTF_8).lines().toList();
    }

    /**
     * Go's {@code json.Indent}: empty lists and maps stay on one line, and the last line has no
     * line feed.
     *
     * @param json valid JSON; white space between its tokens is dropped
     * @param step what each level is indented by
     */
    public static byte[] indent(byte[] json, String step) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(json.length * 2);
        JsonIndenter indenter = new JsonIndenter(step, out::writeBytes);
        indenter.write(json);
        indenter.flush();
        return out.toByteArray();
    }

    private static ByteArrayOutputStream write(JsonNode tree) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), out)) {
            write(generator, out, tree);
        }
        return out;
    }

    private static void write(JsonGenerator out, ByteArrayOutputStream bytes, JsonNode node) {
        switch (node.getNodeType()) {
            case OBJECT -> {
                out.writeStartObject();
                for (Map.Entry<String, JsonNode> entry : node.properties()) {
                    out.writeName(entry.getKey());
                    write(out, bytes, entry.getValue());
                }
                out.writeEndObject();
            }
            case ARRAY -> {
                out.writeStartArray();
                node.forEach(item -> write(out, bytes, item));
                out.writeEndArray();
            }
            case STRING -> out.writeString(node.stringValue());
            case BOOLEAN -> out.writeBoolean(node.booleanValue());
            case NUMBER -> number(out, node);
            case POJO -> {
                out.writeRawValue(""); // writes only the comma or colon that goes before a value
                out.flush();
                JsonText.of(node).writeTo(bytes);
            }
            default -> out.writeNull();
        }
    }

    private static void number(JsonGenerator out, JsonNode node) {
        if (node.isInt() || node.isLong()) {
            out.writeNumber(node.longValue());
            return;
        }
        out.writeNumber(number(node));
    }

    /** A number as its writer spelled it; as Go writes it if it has been converted since. */
    public static String number(JsonNode node) {
        if (node instanceof SpelledNumber spelled) {
            return spelled.text();
        }
        return node.isIntegralNumber() ? node.asString() : GoFloat.json(node.doubleValue());
    }

    /** Go's escapes where they differ from Jackson's. */
    private static final class Escapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;
        private final int[] ascii = standardAsciiEscapesForJSON();

        Escapes() {
            for (int c = 0; c < ascii.length; c++) {
                if (ascii[c] == ESCAPE_STANDARD || JsonQuote.isUnsafeInHtml(c)) {
                    ascii[c] = ESCAPE_CUSTOM;
                }
            }
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return ascii;
        }

        /**
         * Jackson also asks about all characters beyond ASCII; null leaves a character as it is.
         */
        @Override
        public @Nullable SerializableString getEscapeSequence(int c) {
            boolean escaped = c < 0x80 || JsonQuote.isUnsafeInHtml(c);
            return escaped ? new SerializedString(String.format("\\u%04x", c)) : null;
        }
    }
}

package io.jarnetes.kubeclient.informers;

import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses JSON into immutable trees that share their equal parts (hash consing). They equal the
 * trees of {@code Json.parse} and have the same order, and {@code deepCopy} gives ordinary ones.
 *
 * <p>A tree is built from its leaves up, and each part is looked up in a {@link PartTable}. So
 * equal children are already the same instances, and comparing two parts never descends into them.
 *
 * <p>When the Pods of 40 Deployments are interleaved, a running Pod's tree takes 1.6 kB instead of
 * 13 kB. Parsing it takes 19 µs instead of 14, not counting the garbage collector's work.
 *
 * <p>An instance is for one list or event, and one thread.
 */
final class CompactTrees {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int FIRST_STACK_SIZE = 64;

    /** About what a part takes beside its text or its children. */
    private static final int PART_BYTES = 64;

    private final PartTable table;
    private long leftBytes;

    // The children of all objects and arrays that the parser is in, the innermost last.
    private String[] nameStack = new String[FIRST_STACK_SIZE];
    private JsonNode[] valueStack = new JsonNode[FIRST_STACK_SIZE];
    private int top;

    CompactTrees(PartTable table) {
        this(table, Long.MAX_VALUE);
    }

    /**
     * @param maxBytes of memory for all parts that are new; beyond it, reading fails with {@link
     *     JacksonIOException}
     */
    CompactTrees(PartTable table, long maxBytes) {
        this.table = table;
        this.leftBytes = maxBytes;
    }

    private <T> T spent(T part, long ownBytes) {
        leftBytes -= PART_BYTES + ownBytes;
        if (leftBytes < 0) {
            throw JacksonIOException.construct(
                    new IOException("the response needs more memory than the heap allows"));
        }
        return part;
    }

    /**
     * Reads the object of the API that starts at the parser's token, without its managed fields.
     * Its top level can still be changed, until it is passed to {@link #freeze}.
     */
    ObjectNode readApiObject(JsonParser parser) {
        ObjectNode object = spent(Trees.object(), 0);
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            boolean metadata =
                    parser.nextToken() == JsonToken.START_OBJECT && name.equals("metadata");
            object.set(
                    spent(name, name.length()),
                    metadata ? readObject(parser, "managedFields") : read(parser));
        }
        return object;
    }

    /** The immutable form of an object whose values are immutable already. */
    ObjectNode freeze(ObjectNode object) {
        return object(
                object.propertyNames().toArray(new String[0]),
                object.values().toArray(new JsonNode[0]));
    }

    /** Reads the value that starts at the parser's token. */
    JsonNode read(JsonParser parser) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> readObject(parser, null);
            case START_ARRAY -> readArray(parser);
            case VALUE_STRING -> text(parser.getString());
            case VALUE_NUMBER_INT -> leaf(integer(parser));
            case VALUE_NUMBER_FLOAT -> leaf(NODES.numberNode(parser.getDoubleValue()));
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    JsonNode text(String text) {
        return leaf(NODES.stringNode(text));
    }

    private static JsonNode integer(JsonParser parser) {
        return switch (parser.getNumberType()) {
            case INT -> NODES.numberNode(parser.getIntValue());
            case LONG -> NODES.numberNode(parser.getLongValue());
            default -> NODES.numberNode(parser.getBigIntegerValue());
        };
    }

    private JsonNode leaf(JsonNode leaf) {
        int hash = leaf.hashCode();
        JsonNode known = table.find(hash, JsonNode.class, leaf, JsonNode::equals);
        return known != null
                ? known
                : table.add(hash, spent(leaf, leaf.isString() ? leaf.stringValue().length() : 0));
    }

    private ObjectNode readObject(JsonParser parser, @Nullable String omitted) {
        int from = top;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (name.equals(omitted)) {
                parser.skipChildren();
            } else {
                push(name, read(parser));
            }
        }
        String[] names = new String[top - from];
        System.arraycopy(nameStack, from, names, 0, names.length);
        return object(names, pop(from));
    }

    private ObjectNode object(String[] names, JsonNode[] values) {
        int namesHash = Arrays.hashCode(names);
        FieldNames shared = table.find(namesHash, FieldNames.class, names, FieldNames::matches);
        if (shared == null) {
            shared = new FieldNames(names);
            if (shared.hasDuplicates()) {
                return withLastValues(names, values);
            }
            table.add(namesHash, spent(shared, 0));
        }
        int hash = 31 * namesHash + identityHash(values);
        CompactFields fields = new CompactFields(shared, values);
        ObjectNode known = table.find(hash, CompactObject.class, fields, CompactObject::matches);
        return known != null
                ? known
                : table.add(hash, spent(new CompactObject(fields), 4L * values.length));
    }

    /** Embedded JSON is stored as it was sent, so it may have a field twice. */
    private ObjectNode withLastValues(String[] names, JsonNode[] values) {
        ObjectNode object = Trees.object();
        for (int i = 0; i < names.length; i++) {
            object.set(names[i], values[i]);
        }
        return freeze(object);
    }

    private ArrayNode readArray(JsonParser parser) {
        int from = top;
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            push("", read(parser));
        }
        JsonNode[] items = pop(from);
        int hash = identityHash(items);
        ArrayNode known = table.find(hash, ArrayNode.class, items, CompactTrees::hasSameItems);
        return known != null
                ? known
                : table.add(hash, spent(new ArrayNode(NODES, List.of(items)), 4L * items.length));
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean hasSameItems(ArrayNode array, JsonNode[] items) {
        boolean same = array.size() == items.length;
        for (int i = 0; same && i < items.length; i++) {
            same = array.get(i) == items[i];
        }
        return same;
    }

    private static int identityHash(JsonNode[] parts) {
        int hash = 1;
        for (JsonNode part : parts) {
            hash = 31 * hash + System.identityHashCode(part);
        }
        return hash;
    }

    private void push(String name, JsonNode value) {
        if (top == valueStack.length) {
            // So many children may all have names of their own.
            nameStack = spent(Arrays.copyOf(nameStack, top * 2), (long) top * PART_BYTES);
            valueStack = Arrays.copyOf(valueStack, top * 2);
        }
        nameStack[top] = name;
        valueStack[top++] = value;
    }

    private JsonNode[] pop(int from) {
        JsonNode[] values = new JsonNode[top - from];
        System.arraycopy(valueStack, from, values, 0, values.length);
        top = from;
        return values;
    }

    /** Only a subclass can see the map of an object. */
    private static final class CompactObject extends ObjectNode {
        private static final long serialVersionUID = 1;

        CompactObject(CompactFields fields) {
            super(NODES, fields);
        }

        boolean matches(CompactFields fields) {
            return fields.hasSameParts((CompactFields) _children);
        }
    }
}

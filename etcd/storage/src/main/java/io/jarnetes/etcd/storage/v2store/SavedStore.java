package io.jarnetes.etcd.storage.v2store;

import io.jarnetes.text.JsonQuote;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The store as it is saved in {@code .snap} files. */
record SavedStore(Node root, EventHistory history, long index, String stats) {
    /** The deepest nesting of JSON that Go reads. */
    private static final int MAX_DEPTH = 10_000;

    private static final JsonMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(MAX_DEPTH)
                                                    .maxStringLength(Integer.MAX_VALUE)
                                                    .build())
                                    .build())
                    .build();

    byte[] encode() {
        StringBuilder out = new StringBuilder("{\"Root\":");
        write(out, root);
        out.append(",\"WatcherHub\":{\"EventHistory\":{\"Queue\":{\"Events\":");
        char before = '[';
        for (V2Event event : history.ring) {
            out.append(before);
            if (event == null) {
                out.append("null");
            } else {
                event.write(out, true);
            }
            before = ',';
        }
        out.append("],\"Size\":").append(history.size);
        out.append(",\"Front\":").append(history.front);
        out.append(",\"Back\":").append(history.back);
        out.append(",\"Capacity\":").append(EventHistory.CAPACITY);
        out.append("},\"StartIndex\":").append(history.startIndex);
        out.append(",\"LastIndex\":").append(history.lastIndex);
        out.append("}},\"CurrentIndex\":").append(index);
        out.append(",\"Stats\":").append(stats);
        out.append(",\"CurrentVersion\":2}");
        return out.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void write(StringBuilder out, Node node) {
        JsonQuote.append(out.append("{\"Path\":"), node.path);
        out.append(",\"CreatedIndex\":").append(node.createdIndex);
        out.append(",\"ModifiedIndex\":").append(node.modifiedIndex);
        out.append(",\"ExpireTime\":\"")
                .append(node.expires == null ? Times.ZERO : Times.text(node.expires));
        JsonQuote.append(out.append("\",\"Value\":"), node.value);
        out.append(",\"Children\":");
        if (!node.directory) {
            out.append("null}");
            return;
        }
        out.append('{');
        String before = "";
        for (Node child : node.children.values()) {
            JsonQuote.append(out.append(before), child.name());
            write(out.append(':'), child);
            before = ",";
        }
        out.append("}}");
    }

    /**
     * @param stats receives the saved counts
     * @throws IllegalArgumentException if it isn't a saved store
     */
    static SavedStore decode(byte[] json, V2Stats stats) {
        try {
            JsonNode tree = MAPPER.readTree(json);
            if (!tree.path("Root").isObject()) {
                throw new IllegalArgumentException("a saved v2 store should have a Root");
            }
            tree.path("Stats").forEachEntry((name, count) -> stats.set(name, count.asLong(0)));
            return new SavedStore(
                    node(tree.path("Root"), null),
                    history(tree.path("WatcherHub").path("EventHistory")),
                    tree.path("CurrentIndex").asLong(0),
                    "");
        } catch (JacksonException | DateTimeException e) {
            throw new IllegalArgumentException("a v2 store should be JSON: " + e.getMessage(), e);
        }
    }

    private static Node node(JsonNode tree, @Nullable Node parent) {
        JsonNode children = tree.path("Children");
        Node node =
                new Node(
                        tree.path("Path").asString(""),
                        children.isObject(),
                        tree.path("Value").asString(""),
                        tree.path("CreatedIndex").asLong(0),
                        parent,
                        Times.parse(tree.path("ExpireTime").asString("")));
        node.modifiedIndex = tree.path("ModifiedIndex").asLong(0);
        children.forEachEntry((name, child) -> node.children.put(name, node(child, node)));
        return node;
    }

    private static EventHistory history(JsonNode tree) {
        EventHistory history = new EventHistory();
        JsonNode queue = tree.path("Queue");
        int at = 0;
        for (JsonNode event : queue.path("Events")) {
            if (at < EventHistory.CAPACITY) {
                history.ring[at++] = event.isObject() ? event(event) : null;
            }
        }
        history.size = queue.path("Size").asInt(0);
        history.front = queue.path("Front").asInt(0) % EventHistory.CAPACITY;
        history.back = queue.path("Back").asInt(0) % EventHistory.CAPACITY;
        history.startIndex = tree.path("StartIndex").asLong(0);
        history.lastIndex = tree.path("LastIndex").asLong(0);
        return history;
    }

    private static V2Event event(JsonNode tree) {
        return new V2Event(
                tree.path("action").asString(""),
                view(tree.path("node")),
                tree.path("prevNode").isObject() ? view(tree.path("prevNode")) : null,
                0,
                tree.path("refresh").asBoolean(false));
    }

    private static NodeView view(JsonNode tree) {
        List<NodeView> nodes = new ArrayList<>();
        tree.path("nodes").forEach(node -> nodes.add(view(node)));
        Instant expiration = Times.parse(tree.path("expiration").asString(""));
        return new NodeView(
                tree.path("key").asString(""),
                tree.path("value").isString() ? tree.path("value").asString("") : null,
                tree.path("dir").asBoolean(false),
                expiration,
                tree.path("ttl").asLong(0),
                nodes,
                tree.path("modifiedIndex").asLong(0),
                tree.path("createdIndex").asLong(0));
    }
}

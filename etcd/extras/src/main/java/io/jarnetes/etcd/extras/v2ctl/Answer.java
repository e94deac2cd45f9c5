package io.jarnetes.etcd.extras.v2ctl;

import io.jarnetes.etcd.ctl.text.Json;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member's response.
 *
 * @param index the store's index at that time
 */
record Answer(String action, @Nullable Node node, @Nullable Node previous, String index) {

    /** Prints a key, or that it was deleted. */
    void print(PrintStream out, String format) {
        switch (format) {
            case "json" -> json(out);
            case "extended" -> extended(out);
            default -> simple(out);
        }
    }

    private boolean isRemoval() {
        return action.equals("delete") || action.equals("expire");
    }

    private void simple(PrintStream out) {
        if (!isRemoval()) {
            out.println(node == null ? "" : node.value());
        } else if (previous != null) {
            out.println("PrevNode.Value: " + previous.value());
        }
    }

    private void extended(PrintStream out) {
        if (node == null) {
            return;
        }
        out.println("Key: " + node.key());
        out.println("Created-Index: " + node.number("createdIndex"));
        out.println("Modified-Index: " + node.number("modifiedIndex"));
        if (previous != null) {
            out.println("PrevNode.Value: " + previous.value());
        }
        out.println("TTL: " + node.number("ttl"));
        out.println("Index: " + index);
        if (!isRemoval()) {
            out.println();
            out.println(node.value());
        }
    }

    void json(PrintStream out) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("action", action);
        fields.put("node", node == null ? null : node.json());
        fields.put("prevNode", previous == null ? null : previous.json());
        out.println(Json.of(fields));
    }
}

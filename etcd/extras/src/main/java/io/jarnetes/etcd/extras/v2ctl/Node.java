package io.jarnetes.etcd.extras.v2ctl;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A key or a directory, as a member describes it. */
record Node(Map<?, ?> fields) {

    static @Nullable Node of(@Nullable Object json) {
        return json instanceof Map<?, ?> fields ? new Node(fields) : null;
    }

    String text(String name) {
        return fields.get(name) instanceof String text ? text : "";
    }

    long number(String name) {
        return fields.get(name) instanceof BigDecimal number ? number.longValue() : 0;
    }

    String key() {
        return text("key");
    }

    String value() {
        return text("value");
    }

    boolean isDirectory() {
        return Boolean.TRUE.equals(fields.get("dir"));
    }

    List<Node> children() {
        return fields.get("nodes") instanceof List<?> nodes
                ? nodes.stream().map(Node::of).filter(java.util.Objects::nonNull).toList()
                : List.of();
    }

    /** The fields as {@code -o json} has them. */
    Map<String, @Nullable Object> json() {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("key", key());
        if (isDirectory()) {
            json.put("dir", true);
        }
        json.put("value", value());
        List<Node> children = children();
        json.put("nodes", children.isEmpty() ? null : children.stream().map(Node::json).toList());
        json.put("createdIndex", number("createdIndex"));
        json.put("modifiedIndex", number("modifiedIndex"));
        if (fields.containsKey("expiration")) {
            json.put("expiration", text("expiration"));
        }
        if (number("ttl") != 0) {
            json.put("ttl", number("ttl"));
        }
        return json;
    }
}

package io.jarnetes.etcd.storage.v2store;

import io.jarnetes.text.JsonQuote;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value or directory as clients see it.
 *
 * @param value null for a directory and for a deleted node
 * @param expiration the time of expiry; null for never
 * @param ttl seconds until it expires, rounded up; 0 for never
 * @param nodes the directory's children, if they were requested
 */
public record NodeView(
        String key,
        @Nullable String value,
        boolean directory,
        @Nullable Instant expiration,
        long ttl,
        List<NodeView> nodes,
        long modifiedIndex,
        long createdIndex) {

    /** A copy with {@code prefix} removed from all keys. */
    NodeView without(String prefix) {
        return new NodeView(
                key.startsWith(prefix) ? key.substring(prefix.length()) : key,
                value,
                directory,
                expiration,
                ttl,
                nodes.stream().map(node -> node.without(prefix)).toList(),
                modifiedIndex,
                createdIndex);
    }

    /** Writes the JSON as Go does, without empty fields. */
    void write(StringBuilder out) {
        int start = out.length();
        if (!key.isEmpty()) {
            JsonQuote.append(out.append(",\"key\":"), key);
        }
        if (value != null) {
            JsonQuote.append(out.append(",\"value\":"), value);
        }
        if (directory) {
            out.append(",\"dir\":true");
        }
        if (expiration != null) {
            out.append(",\"expiration\":\"").append(Times.text(expiration)).append('"');
        }
        number(out, "ttl", ttl);
        if (!nodes.isEmpty()) {
            String before = ",\"nodes\":[";
            for (NodeView node : nodes) {
                node.write(out.append(before));
                before = ",";
            }
            out.append(']');
        }
        number(out, "modifiedIndex", modifiedIndex);
        number(out, "createdIndex", createdIndex);
        if (out.length() == start) {
            out.append('{');
        } else {
            out.setCharAt(start, '{');
        }
        out.append('}');
    }

    private static void number(StringBuilder out, String name, long value) {
        if (value != 0) {
            out.append(",\"").append(name).append("\":").append(value);
        }
    }
}

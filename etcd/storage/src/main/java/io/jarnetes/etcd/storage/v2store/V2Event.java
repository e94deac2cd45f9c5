package io.jarnetes.etcd.storage.v2store;

import io.jarnetes.text.JsonQuote;
import org.jspecify.annotations.Nullable;

/**
 * The result of a request: what it read or changed.
 *
 * @param action upstream's word: get, create, set, update, delete, compareAndSwap, compareAndDelete
 *     or expire
 * @param previous the previous node; null if there was none, and for reads
 * @param etcdIndex the store's index
 * @param refresh whether the request only refreshed a time to live, which watchers aren't told
 */
public record V2Event(
        String action,
        NodeView node,
        @Nullable NodeView previous,
        long etcdIndex,
        boolean refresh) {

    /** Whether the request created the key. */
    public boolean isCreated() {
        return action.equals("create") || (action.equals("set") && previous == null);
    }

    /** The index of the change. */
    long index() {
        return node.modifiedIndex();
    }

    V2Event at(long index) {
        return new V2Event(action, node, previous, index, false);
    }

    /** A copy with {@code prefix} removed from all keys. */
    public V2Event without(String prefix) {
        return new V2Event(
                action,
                node.without(prefix),
                previous == null ? null : previous.without(prefix),
                etcdIndex,
                refresh);
    }

    /** The JSON response to a client. */
    public String json() {
        StringBuilder out = new StringBuilder();
        write(out, false);
        return out.toString();
    }

    /** The JSON response to a client that doesn't want the value that it wrote sent back. */
    public String jsonWithoutNodes() {
        return switch (action) {
            case "set", "compareAndSwap", "create", "update" -> "{\"action\":\"" + action + "\"}";
            default -> json();
        };
    }

    void write(StringBuilder out, boolean withRefresh) {
        JsonQuote.append(out.append("{\"action\":"), action);
        node.write(out.append(",\"node\":"));
        if (previous != null) {
            previous.write(out.append(",\"prevNode\":"));
        }
        out.append(withRefresh && refresh ? ",\"refresh\":true}" : "}");
    }
}

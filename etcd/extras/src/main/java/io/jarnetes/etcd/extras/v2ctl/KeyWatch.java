package io.jarnetes.etcd.extras.v2ctl;

import java.util.LinkedHashMap;
import java.util.Map;

/** Watches a key, or everything below it, and returns the changes one by one. */
final class KeyWatch {
    private final V2Commands tool;
    private final String key;
    private final boolean recursive;
    private long after;

    /**
     * @param after the index after which to report changes; 0 for future changes only
     */
    KeyWatch(V2Commands tool, String key, boolean recursive, long after) {
        this.tool = tool;
        this.key = key;
        this.recursive = recursive;
        this.after = after;
    }

    /** Waits for the next change. */
    Answer next() {
        Map<String, String> query = new LinkedHashMap<>();
        query.put("wait", "true");
        query.put("recursive", "" + recursive);
        if (after > 0) {
            query.put("waitIndex", "" + (after + 1));
        }
        Answer answer = tool.client(true).send("GET", key, query, Map.of());
        Node node = answer.node();
        if (node != null) {
            after = node.number("modifiedIndex");
        }
        return answer;
    }
}

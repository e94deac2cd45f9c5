package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.text.JsonQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The keys that a role may read and write. A pattern that ends with a star allows all keys with
 * that prefix.
 *
 * @param read null if the field is missing, which JSON distinguishes from an empty list
 */
record V2Role(String name, @Nullable List<String> read, @Nullable List<String> write) {
    static final String ROOT = "root";
    static final String GUEST = "guest";
    private static final List<String> ALL = List.of("/*");

    static V2Role all(String name) {
        return new V2Role(name, ALL, ALL);
    }

    static V2Role of(JsonNode tree) {
        return of(tree.path("role").asString(""), tree.path("permissions"));
    }

    /** A role with the permissions from a part of a request. */
    static V2Role of(String name, JsonNode permissions) {
        JsonNode kv = permissions.path("kv");
        return new V2Role(name, strings(kv.path("read")), strings(kv.path("write")));
    }

    static @Nullable List<String> strings(JsonNode array) {
        if (!array.isArray()) {
            return null;
        }
        List<String> texts = new ArrayList<>();
        array.forEach(text -> texts.add(text.asString("")));
        return texts;
    }

    static List<String> orNone(@Nullable List<String> list) {
        return list == null ? List.of() : list;
    }

    boolean isEmpty() {
        return orNone(read).isEmpty() && orNone(write).isEmpty();
    }

    String json() {
        StringBuilder out = new StringBuilder();
        JsonQuote.append(out.append("{\"role\":"), name);
        list(out.append(",\"permissions\":{\"kv\":{\"read\":"), read);
        list(out.append(",\"write\":"), write);
        return out.append("}}}").toString();
    }

    static void list(StringBuilder out, @Nullable List<String> texts) {
        if (texts != null && texts.isEmpty()) {
            out.append("[]");
        } else {
            JsonQuote.appendList(out, orNone(texts));
        }
    }

    V2Role grant(V2Role more) {
        return new V2Role(
                name,
                with(read, more.read, "Granting duplicate read permission "),
                with(write, more.write, "Granting duplicate write permission "));
    }

    private static List<String> with(
            @Nullable List<String> now, @Nullable List<String> more, String otherwise) {
        TreeSet<String> all = new TreeSet<>(orNone(now));
        for (String one : orNone(more)) {
            if (!all.add(one)) {
                throw new Refusal(409, "auth: " + otherwise + one);
            }
        }
        return List.copyOf(all);
    }

    V2Role revoke(V2Role less) {
        TreeSet<String> reads = new TreeSet<>(orNone(read));
        TreeSet<String> writes = new TreeSet<>(orNone(write));
        reads.removeAll(orNone(less.read));
        writes.removeAll(orNone(less.write));
        return new V2Role(name, List.copyOf(reads), List.copyOf(writes));
    }

    /**
     * @param recursive whether everything below the key must be allowed, too
     */
    boolean allows(String key, boolean writes, boolean recursive) {
        return name.equals(ROOT)
                || orNone(writes ? write : read).stream()
                        .anyMatch(pattern ->
                                pattern.endsWith("*")
                                        ? key.startsWith(pattern.substring(0, pattern.length() - 1))
                                        : !recursive && key.equals(pattern));
    }
}

package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.TypeSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The current place of a conversion, and the unknown fields that it has met. */
final class Problems {
    /** Upstream reports no more unknown or duplicate fields than this. */
    static final int LIMIT = 100;

    private static final int USUAL_DEPTH = 16;

    /** A key of a map, as a step of the path. */
    private record Key(String name) {}

    /**
     * The names of fields, the places in lists and the keys. A step is taken for every value of
     * every object, so texts are built only when there is a problem.
     */
    private Object[] path = new Object[USUAL_DEPTH];

    /** The type that each step of the path is a field of; null for others. */
    private @Nullable TypeSchema[] types = new TypeSchema[USUAL_DEPTH];

    private int depth;
    private final Set<String> unknown = new LinkedHashSet<>();

    void enter(String field) {
        step(null, field);
    }

    void enter(TypeSchema type, String field) {
        step(type, field);
    }

    void enterItem(int place) {
        step(null, place);
    }

    void enterKey(String key) {
        step(null, new Key(key));
    }

    private void step(@Nullable TypeSchema type, Object step) {
        if (depth == path.length) {
            path = Arrays.copyOf(path, 2 * depth);
            types = Arrays.copyOf(types, 2 * depth);
        }
        types[depth] = type;
        path[depth++] = step;
    }

    void leave() {
        depth--;
    }

    void unknown(String field) {
        if (unknown.size() < LIMIT) {
            enter(field);
            unknown.add(strictPath());
            leave();
        }
    }

    List<String> unknownPaths() {
        return List.copyOf(unknown);
    }

    /** {@code spec.containers[0].name}. */
    private String strictPath() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < depth; i++) {
            switch (path[i]) {
                case Integer place -> text.append('[').append(place).append(']');
                case Key key -> text.append(text.isEmpty() ? "" : ".").append(key.name());
                default -> text.append(text.isEmpty() ? "" : ".").append(path[i]);
            }
        }
        return text.toString();
    }

    /** {@code spec.containers.name}: Go's type errors leave out places and keys. */
    String fieldPath() {
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < depth; i++) {
            if (path[i] instanceof String field) {
                TypeSchema type = types[i];
                fields.add(type == null ? field : EmbeddedStructs.path(type.goName(), field));
            }
        }
        return String.join(".", fields);
    }
}

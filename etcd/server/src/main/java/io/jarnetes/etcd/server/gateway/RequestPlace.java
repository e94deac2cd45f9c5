package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jarnetes.text.JsonScanner;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The position in a request while its JSON arrives: which field the next value belongs to, and
 * whether there is such a field. Follows brackets, names and commas, without checking that the JSON
 * is valid, which {@link JsonScanner} does.
 */
final class RequestPlace {
    private final @Nullable Descriptor type;
    private final Deque<Level> levels = new ArrayDeque<>();

    /** An object or array that isn't closed yet. */
    private static final class Level {
        private final boolean object;

        /** The message type of an object; null if that isn't known. */
        private final @Nullable Descriptor type;

        /** The field of the next value; null if that isn't known. */
        private @Nullable FieldDescriptor field;

        private boolean expectsName;
        private boolean unknown;

        Level(boolean object, @Nullable Descriptor type, @Nullable FieldDescriptor field) {
            this.object = object;
            this.type = type;
            this.field = object ? null : field;
            this.expectsName = object;
        }
    }

    /**
     * @param type the type of the requests; null if that isn't known
     */
    RequestPlace(@Nullable Descriptor type) {
        this.type = type;
    }

    int depth() {
        return levels.size();
    }

    void open(boolean object) {
        FieldDescriptor field = field();
        Descriptor inside =
                levels.isEmpty()
                        ? type
                        : field != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                                ? field.getMessageType()
                                : null;
        levels.push(new Level(object, inside, field));
    }

    void close() {
        levels.poll();
    }

    void comma() {
        Level level = levels.peek();
        if (level != null && level.object) {
            level.expectsName = true;
            level.field = null;
            level.unknown = false;
        }
    }

    /** Whether a string that begins here is a name. */
    boolean expectsName() {
        Level level = levels.peek();
        return level != null && level.expectsName;
    }

    /**
     * @param name null if it has escapes, which aren't decoded here
     */
    void name(@Nullable String name) {
        Level level = levels.peek();
        if (level != null) {
            level.expectsName = false;
            if (level.type != null && name != null) {
                level.field = JsonRequests.field(level.type, name);
                level.unknown = level.field == null;
            }
        }
    }

    /** The field that the next value belongs to; null if that isn't known. */
    @Nullable FieldDescriptor field() {
        Level level = levels.peek();
        return level == null ? null : level.field;
    }

    /** Whether the next value belongs to a field that doesn't exist. */
    boolean isUnknown() {
        Level level = levels.peek();
        return level != null && level.unknown;
    }
}

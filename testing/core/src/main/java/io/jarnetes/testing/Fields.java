package io.jarnetes.testing;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** Reads private fields of JUnit. The result is null if that isn't possible. */
final class Fields {

    private Fields() {}

    static @Nullable Object named(Object owner, String name) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    try {
                        return field.trySetAccessible() ? field.get(owner) : null;
                    } catch (IllegalAccessException e) {
                        return null;
                    }
                }
            }
        }
        return null;
    }
}

package io.jarnetes.testing;

import java.lang.reflect.Field;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads private fields of JUnit and Fabric8. The result is null if that isn't possible. */
final class Fields {

    private Fields() {}

    static @Nullable Object named(Object owner, String name) {
        return first(owner, field -> field.getName().equals(name));
    }

    static <T> @Nullable T ofType(Object owner, Class<T> type) {
        return type.cast(first(owner, field -> type.isAssignableFrom(field.getType())));
    }

    private static @Nullable Object first(Object owner, Predicate<Field> wanted) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (wanted.test(field)) {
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

package io.jarnetes.apiserver.cel.values;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The language's equality. Numbers are compared by value, even if their types differ; other values
 * of different types are never equal.
 */
public final class Equality {

    private Equality() {}

    public static boolean equal(Object left, Object right) {
        if (left instanceof List<?> mine && right instanceof List<?> other) {
            return left instanceof TypedList typed ? typed.same(other) : equalLists(mine, other);
        }
        if (left instanceof Map<?, ?> mine && right instanceof Map<?, ?> other) {
            return left instanceof TypedObject typed ? typed.same(other) : equalMaps(mine, other);
        }
        if (left instanceof Optional<?> mine && right instanceof Optional<?> other) {
            return mine.isPresent() && other.isPresent()
                    ? equal(mine.get(), other.get())
                    : mine.isEmpty() && other.isEmpty();
        }
        if (isNumber(left) && isNumber(right)) {
            return Ordering.numbers(left, right) == 0;
        }
        return left.equals(right);
    }

    static boolean isNumber(Object value) {
        return value instanceof Long || value instanceof Double || value instanceof Uint;
    }

    static boolean equalLists(List<?> left, List<?> right) {
        if (left.size() != right.size()) {
            return false;
        }
        for (int i = 0; i < left.size(); i++) {
            if (!equal(Objects.requireNonNull(left.get(i)), Objects.requireNonNull(right.get(i)))) {
                return false;
            }
        }
        return true;
    }

    private static boolean equalMaps(Map<?, ?> left, Map<?, ?> right) {
        if (left.size() != right.size()) {
            return false;
        }
        for (Map.Entry<?, ?> each : left.entrySet()) {
            Object other = find(right, each.getKey());
            if (other == null || !equal(each.getValue(), other)) {
                return false;
            }
        }
        return true;
    }

    /** The value of a key; a number also finds an equal key of another number type. */
    public static @Nullable Object find(Map<?, ?> map, Object key) {
        Object found = map.get(key);
        if (found != null || !isNumber(key)) {
            return found;
        }
        double number = Ordering.real(key);
        long whole = (long) number;
        if (whole != number || !equal(key, whole)) {
            return null;
        }
        for (Object same : new Object[] {whole, new Uint(whole), number}) {
            found = map.get(same);
            if (found != null) {
                return found;
            }
        }
        return null;
    }
}

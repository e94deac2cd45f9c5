package io.jarnetes.apiserver.cel.program;

import io.jarnetes.apiserver.cel.values.Equality;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.LazyObject;
import io.jarnetes.apiserver.cel.values.Text;
import io.jarnetes.apiserver.cel.values.Types;
import io.jarnetes.apiserver.cel.values.Uint;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Selects a field of an object, an entry of a map or an element of a list. */
final class Selection {

    private Selection() {}

    /**
     * The selected part of a value; empty if it doesn't exist.
     *
     * @throws EvaluationException for a key of a type that the value can't have
     */
    static Optional<Object> find(Object value, Object key) throws EvaluationException {
        return switch (value) {
            case Map<?, ?> map -> Optional.ofNullable(Equality.find(map, key));
            case LazyObject object when key instanceof String name -> object.field(name);
            case List<?> list -> {
                long index = index(key);
                yield index < 0 || index >= list.size()
                        ? Optional.empty()
                        : Optional.of(list.get((int) index));
            }
            default -> Optional.empty();
        };
    }

    private static long index(Object key) throws EvaluationException {
        return switch (key) {
            case Long index -> index;
            case Uint index when index.bits() >= 0 -> index.bits();
            case Double index when index == Math.rint(index) -> index.longValue();
            case Uint index -> throw unsupported("value " + index);
            case Double index -> throw unsupported("value " + Text.of(index));
            default -> throw unsupported("type '" + Types.name(key) + "'");
        };
    }

    private static EvaluationException unsupported(String what) {
        return new EvaluationException("unsupported index " + what + " in list");
    }

    static EvaluationException missing(Object value, Object key) {
        return value instanceof List<?>
                ? new EvaluationException("index out of bounds: " + Text.of(key))
                : EvaluationException.noSuchKey(key);
    }
}

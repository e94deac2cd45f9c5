package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.A;
import static io.jarnetes.apiserver.cel.functions.Library.LIST;

import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OptionalType;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Null;
import io.jarnetes.apiserver.cel.values.Text;
import io.jarnetes.apiserver.cel.values.Types;
import io.jarnetes.apiserver.cel.values.Uint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Optional values, and the function that macros use to build maps. */
final class OptionalFunctions {

    private static final CelType OPTIONAL = OptionalType.create(A);
    private static final CelType MAP = MapType.create(A, A);

    private OptionalFunctions() {}

    static void addTo(Library library) {
        library.body("optional.none", a -> Optional.empty())
                .body("optional.of", a -> Optional.of(a[0]), A)
                .body(
                        "optional.ofNonZeroValue",
                        a -> isZero(a[0]) ? Optional.empty() : Optional.of(a[0]),
                        A)
                .body("hasValue", a -> ((Optional<?>) a[0]).isPresent(), OPTIONAL)
                .body("value", a -> value((Optional<?>) a[0]), OPTIONAL)
                .body("optional.unwrap", a -> present((List<?>) a[0]), LIST)
                .body("unwrapOpt", a -> present((List<?>) a[0]), LIST)
                .body("first", a -> at((List<?>) a[0], 0), LIST)
                .body("last", a -> at((List<?>) a[0], ((List<?>) a[0]).size() - 1), LIST)
                .body("cel.@mapInsert", a -> inserted((Map<?, ?>) a[0], (Map<?, ?>) a[1]), MAP, MAP)
                .body(
                        "cel.@mapInsert",
                        a -> inserted((Map<?, ?>) a[0], Map.of(a[1], a[2])),
                        MAP,
                        A,
                        A);
    }

    static Object value(Optional<?> optional) throws EvaluationException {
        if (optional.isEmpty()) {
            throw new EvaluationException("optional.none() dereference");
        }
        return optional.get();
    }

    private static List<Object> present(List<?> list) throws EvaluationException {
        List<Object> present = new ArrayList<>();
        for (Object each : list) {
            if (!(each instanceof Optional<?> optional)) {
                throw EvaluationException.noSuchOverload();
            }
            optional.ifPresent(present::add);
        }
        return present;
    }

    private static Optional<Object> at(List<?> list, int index) {
        return list.isEmpty() ? Optional.empty() : Optional.of(list.get(index));
    }

    private static boolean isZero(Object value) {
        return switch (value) {
            case Null n -> true;
            case Boolean flag -> !flag;
            case Long number -> number == 0;
            case Uint number -> number.bits() == 0;
            case Double number -> number == 0;
            case java.time.Duration duration -> duration.isZero();
            default -> Types.size(value) == 0;
        };
    }

    /**
     * The map that a macro has built so far. It is changed in place, because nothing else sees it
     * before it is complete.
     */
    private static final class Gathered extends LinkedHashMap<Object, Object> {
        private static final long serialVersionUID = 1;

        Gathered(Map<?, ?> first) {
            super(first);
        }
    }

    private static Map<Object, Object> inserted(Map<?, ?> map, Map<?, ?> more)
            throws EvaluationException {
        // A copy for each entry would take quadratic time.
        Gathered joined = map instanceof Gathered gathered ? gathered : new Gathered(map);
        for (Map.Entry<?, ?> each : more.entrySet()) {
            if (joined.putIfAbsent(each.getKey(), each.getValue()) != null) {
                throw new EvaluationException(
                        "insert failed: key " + Text.of(each.getKey()) + " already exists");
            }
        }
        return joined;
    }
}

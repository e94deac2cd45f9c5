package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.A;
import static io.jarnetes.apiserver.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.cel.functions.Library.BYTES;
import static io.jarnetes.apiserver.cel.functions.Library.DOUBLE;
import static io.jarnetes.apiserver.cel.functions.Library.DURATION;
import static io.jarnetes.apiserver.cel.functions.Library.DYN;
import static io.jarnetes.apiserver.cel.functions.Library.INT;
import static io.jarnetes.apiserver.cel.functions.Library.LIST;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;
import static io.jarnetes.apiserver.cel.functions.Library.TIMESTAMP;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import io.jarnetes.apiserver.cel.values.Equality;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Ordering;
import io.jarnetes.apiserver.cel.values.Sizes;
import io.jarnetes.apiserver.cel.values.Uint;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Functions for whole lists: sums, extremes, order and parts; and for lists as sets. */
final class ListFunctions {

    /** A type with the name that upstream's overloads use for it. */
    private record Named(String name, CelType type) {}

    /** Types whose values have an order. An empty list uses the first one that fits. */
    private static final List<Named> COMPARABLE =
            List.of(
                    new Named("int", INT),
                    new Named("uint", SimpleType.UINT),
                    new Named("double", DOUBLE),
                    new Named("bool", BOOL),
                    new Named("duration", DURATION),
                    new Named("timestamp", TIMESTAMP),
                    new Named("string", STRING),
                    new Named("bytes", BYTES));

    private static final Map<String, Object> ZEROS =
            Map.of("int", 0L, "uint", new Uint(0), "double", 0.0, "duration", Duration.ZERO);

    private static final int MAX_RANGE = 1_000_000;

    private ListFunctions() {}

    static void addTo(Library library) {
        COMPARABLE.forEach(named -> {
            String name = named.name();
            CelType type = named.type();
            CelType list = ListType.create(type);
            library.member(
                            "isSorted",
                            "list_" + name + "_is_sorted_bool",
                            BOOL,
                            a -> isSorted((List<?>) a[0]),
                            list)
                    .member(
                            "min",
                            "list_" + name + "_min_" + name,
                            type,
                            a -> extreme("min", (List<?>) a[0], -1),
                            list)
                    .member(
                            "max",
                            "list_" + name + "_max_" + name,
                            type,
                            a -> extreme("max", (List<?>) a[0], 1),
                            list);
        });
        COMPARABLE.forEach(named -> {
            Object zero = ZEROS.get(named.name());
            if (zero != null) {
                library.member(
                        "sum",
                        "list_" + named.name() + "_sum_" + named.name(),
                        named.type(),
                        a -> sum(zero, (List<?>) a[0]),
                        ListType.create(named.type()));
            }
        });
        positions(library);
        sets(library);
    }

    /** The functions of cel-go's extension for lists. */
    static void addExtensionsTo(Library library) {
        for (Named named : COMPARABLE) {
            String name = named.name();
            CelType list = ListType.create(named.type());
            library.member(
                            "sort",
                            "list_" + name + "_sort",
                            list,
                            a -> sorted((List<?>) a[0], (List<?>) a[0]),
                            list)
                    .member(
                            "@sortByAssociatedKeys",
                            "list_" + name + "_sortByAssociatedKeys",
                            LIST,
                            a -> sorted((List<?>) a[0], (List<?>) a[1]),
                            LIST,
                            list);
        }
        parts(library);
    }

    /** A value that isn't a list counts as a list of that one value. */
    static void addIncludesTo(Library library) {
        library.member(
                "includes",
                "list_includes_dyn_dyn",
                BOOL,
                a -> indexOf(a[0] instanceof List<?> list ? list : List.of(a[0]), a[1], 0, 1) >= 0,
                DYN,
                DYN);
    }

    private static void positions(Library library) {
        library.member(
                        "indexOf",
                        "list_a_index_of_int",
                        INT,
                        a -> indexOf((List<?>) a[0], a[1], 0, 1),
                        LIST,
                        A)
                .member(
                        "lastIndexOf",
                        "list_a_last_index_of_int",
                        INT,
                        a -> indexOf((List<?>) a[0], a[1], ((List<?>) a[0]).size() - 1, -1),
                        LIST,
                        A);
    }

    private static void parts(Library library) {
        library.member(
                        "slice",
                        "list_slice",
                        LIST,
                        a -> slice((List<?>) a[0], (Long) a[1], (Long) a[2]),
                        LIST,
                        INT,
                        INT)
                .member(
                        "flatten",
                        "list_flatten",
                        LIST,
                        a -> flattened((List<?>) a[0], 1),
                        ListType.create(LIST))
                .member(
                        "flatten",
                        "list_flatten_int",
                        ListType.create(DYN),
                        a -> flattened((List<?>) a[0], (Long) a[1]),
                        ListType.create(DYN),
                        INT)
                .global(
                        "lists.range",
                        "lists_range",
                        ListType.create(INT),
                        a -> range((Long) a[0]),
                        INT)
                .member("reverse", "list_reverse", LIST, a -> ((List<?>) a[0]).reversed(), LIST)
                .member("distinct", "list_distinct", LIST, a -> distinct((List<?>) a[0]), LIST);
    }

    private static void sets(Library library) {
        library.global(
                        "sets.contains",
                        "list_sets_contains_list",
                        BOOL,
                        a -> containsAll((List<?>) a[0], (List<?>) a[1]),
                        LIST,
                        LIST)
                .global(
                        "sets.equivalent",
                        "list_sets_equivalent_list",
                        BOOL,
                        a ->
                                containsAll((List<?>) a[0], (List<?>) a[1])
                                        && containsAll((List<?>) a[1], (List<?>) a[0]),
                        LIST,
                        LIST)
                .global(
                        "sets.intersects",
                        "list_sets_intersects_list",
                        BOOL,
                        a ->
                                ((List<?>) a[0])
                                        .stream()
                                                .anyMatch(each ->
                                                        Operators.contains((List<?>) a[1], each)),
                        LIST,
                        LIST);
    }

    private static Range range(long size) throws EvaluationException {
        if (size < 0) {
            throw new EvaluationException("lists.range: size must be non-negative, got " + size);
        }
        if (size > MAX_RANGE) {
            throw new EvaluationException(
                    "lists.range: size %s exceeds maximum allowed (%s)".formatted(size, MAX_RANGE));
        }
        return new Range((int) size);
    }

    /** The numbers from 0 up to a limit, computed when they are read. */
    private static final class Range extends AbstractList<Object> {

        private final int size;

        Range(int size) {
            this.size = size;
        }

        @Override
        public Object get(int index) {
            return (long) index;
        }

        @Override
        public int size() {
            return size;
        }
    }

    private static boolean containsAll(List<?> list, List<?> wanted) {
        return wanted.stream().allMatch(each -> Operators.contains(list, each));
    }

    private static boolean isSorted(List<?> list) throws EvaluationException {
        Object last = null;
        for (Object item : list) {
            if (last != null && isBefore(item, last)) {
                return false;
            }
            last = item;
        }
        return true;
    }

    private static boolean isBefore(Object left, Object right) throws EvaluationException {
        return !Operators.isNan(left)
                && !Operators.isNan(right)
                && Ordering.compare(left, right) < 0;
    }

    private static Object extreme(String name, List<?> list, int sign) throws EvaluationException {
        Object best = null;
        for (Object item : list) {
            if (best == null || (sign < 0 ? isBefore(item, best) : isBefore(best, item))) {
                best = item;
            }
        }
        if (best == null) {
            throw new EvaluationException(name + " called on empty list");
        }
        return best;
    }

    private static final Functions.Function PLUS = plus();

    private static Functions.Function plus() {
        Library library = new Library();
        Operators.addTo(library);
        TimeFunctions.addTo(library);
        return Functions.of(library).find("_+_");
    }

    private static Object sum(Object zero, List<?> list) throws EvaluationException {
        if (list.isEmpty()) {
            return zero;
        }
        // Upstream begins at zero, which takes the sign from -0.0.
        Object sum = list.getFirst() instanceof Double first ? first + 0.0 : list.getFirst();
        for (Object item : list.subList(1, list.size())) {
            sum = PLUS.call(sum, item);
        }
        return sum;
    }

    private static long indexOf(List<?> list, Object wanted, int from, int step) {
        for (int i = from; i >= 0 && i < list.size(); i += step) {
            if (Equality.equal(list.get(i), wanted)) {
                return i;
            }
        }
        return -1;
    }

    private static List<?> slice(List<?> list, long from, long to) throws EvaluationException {
        String call = "cannot slice(" + from + ", " + to + "), ";
        if (from < 0 || to < 0) {
            throw new EvaluationException(call + "negative indexes not supported");
        }
        if (from > to) {
            throw new EvaluationException(
                    call + "start index must be less than or equal to end index");
        }
        if (to > list.size()) {
            throw new EvaluationException(call + "list is length " + list.size());
        }
        return list.subList((int) from, (int) to);
    }

    private static List<Object> flattened(List<?> list, long depth) throws EvaluationException {
        if (depth < 0) {
            throw new EvaluationException("level must be non-negative");
        }
        List<Object> flat = new ArrayList<>();
        for (Object item : list) {
            if (depth > 0 && item instanceof List<?> inner) {
                flat.addAll(flattened(inner, depth - 1));
            } else {
                flat.add(item);
            }
            Sizes.checkElements(flat.size());
        }
        return flat;
    }

    private static List<Object> distinct(List<?> list) {
        List<Object> kept = new ArrayList<>();
        for (Object item : list) {
            if (!Operators.contains(kept, item)) {
                kept.add(item);
            }
        }
        return kept;
    }

    /** The items sorted by their keys; items with equal keys keep their order. */
    private static List<Object> sorted(List<?> items, List<?> keys) throws EvaluationException {
        if (items.size() != keys.size()) {
            throw new EvaluationException(
                    "@sortByAssociatedKeys() expected a list of the same size as the associated"
                            + " keys list, but got "
                            + items.size()
                            + " and "
                            + keys.size()
                            + " elements respectively");
        }
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            Ordering.compare(keys.getFirst(), keys.get(i));
            order.add(i);
        }
        order.sort((left, right) -> {
            try {
                Object one = keys.get(left);
                Object other = keys.get(right);
                // Java's sort fails without a total order.
                return Operators.isNan(one) && Operators.isNan(other)
                        ? 0
                        : Ordering.compare(one, other);
            } catch (EvaluationException e) {
                throw new IllegalStateException("keys were compared before", e);
            }
        });
        List<Object> sorted = new ArrayList<>();
        order.forEach(each -> sorted.add(items.get(each)));
        return sorted;
    }
}

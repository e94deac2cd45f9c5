package io.jarnetes.apiserver.cel.values;

import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.types.DeclaredType.Identity;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.IntFunction;
import tools.jackson.databind.node.ArrayNode;

/**
 * An array of a type that a schema declares. Sets and lists with keys are equal regardless of
 * order, and adding an item replaces an existing one with the same identity.
 */
public final class TypedList extends AbstractList<Object> implements RandomAccess {

    private final DeclaredType type;
    private final int size;
    private final IntFunction<Object> items;
    private final boolean sum;

    TypedList(ArrayNode array, DeclaredType type) {
        DeclaredType element = Objects.requireNonNullElse(type.element(), DeclaredType.DYN);
        this.type = type;
        this.size = array.size();
        this.items = index -> JsonValues.of(array.get(index), element);
        this.sum = false;
    }

    private TypedList(List<Object> joined, DeclaredType type) {
        this.type = type;
        this.size = joined.size();
        this.items = joined::get;
        this.sum = true;
    }

    @Override
    public Object get(int index) {
        return items.apply(index);
    }

    @Override
    public int size() {
        return size;
    }

    /**
     * Whether an expression has built this list, so that the size of a request doesn't bound it.
     */
    boolean isSum() {
        return sum;
    }

    boolean same(List<?> other) {
        if (type.identity() == Identity.ORDER) {
            return Equality.equalLists(this, other);
        }
        if (size() != other.size()) {
            return false;
        }
        Map<Object, Object> mine = new HashMap<>();
        forEach(item -> mine.put(key(item), item));
        Set<Object> seen = new HashSet<>();
        for (Object item : other) {
            Object key = key(item);
            seen.add(key);
            Object found = mine.get(key);
            if (found == null || !Equality.equal(found, item)) {
                return false;
            }
        }
        return seen.size() == mine.size();
    }

    /** The identity of an item: what distinguishes it from the others. */
    private Object key(Object item) {
        if (type.identity() == Identity.KEYS && item instanceof Map<?, ?> map) {
            List<Object> key = new ArrayList<>();
            type.keys().forEach(name -> key.add(String.valueOf(map.get(name))));
            return key;
        }
        return item;
    }

    /**
     * This list and another, as {@code +} joins them. The sum has the type of this list.
     *
     * @throws EvaluationException when there would be too many elements
     */
    public List<Object> plus(List<?> other) throws EvaluationException {
        if (type.identity() == Identity.ORDER) {
            return JoinedList.of(this, other);
        }
        List<Object> joined = new ArrayList<>(this);
        Map<Object, Integer> places = new HashMap<>();
        for (int i = 0; i < joined.size(); i++) {
            places.put(key(joined.get(i)), i);
        }
        for (Object item : other) {
            if (type.identity() == Identity.KEYS) {
                // As upstream, this keeps items whose key only the other list repeats.
                Integer place = places.get(key(item));
                if (place == null) {
                    joined.add(item);
                } else {
                    joined.set(place, item);
                }
            } else if (places.putIfAbsent(item, joined.size()) == null) {
                joined.add(item);
            }
        }
        return new TypedList(joined, type);
    }
}

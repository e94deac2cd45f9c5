package io.jarnetes.apiserver.server.cel.values;

import io.jarnetes.apiserver.server.cel.types.DeclaredType;
import io.jarnetes.apiserver.server.cel.types.DeclaredType.Identity;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;

/**
 * An array of a type that a schema declares. Sets and lists with keys are equal regardless of
 * order, and adding an item replaces an existing one with the same identity.
 */
public final class TypedList extends AbstractList<Object> implements RandomAccess {

    private final ArrayNode array;
    private final DeclaredType type;
    private final DeclaredType element;

    TypedList(ArrayNode array, DeclaredType type) {
        this.array = array;
        this.type = type;
        this.element = Objects.requireNonNullElse(type.element(), DeclaredType.DYN);
    }

    @Override
    public Object get(int index) {
        return JsonValues.of(array.get(index), element);
    }

    @Override
    public int size() {
        return array.size();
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
        for (Object item : other) {
            Object found = mine.get(key(item));
            if (found == null || !Equality.equal(found, item)) {
                return false;
            }
        }
        return true;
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
     * This list and another, as {@code +} joins them.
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
        Set<Object> added = new HashSet<>();
        for (Object item : other) {
            Object key = key(item);
            Integer place = places.get(key);
            if (place != null) {
                joined.set(place, item);
            } else if (added.add(key)) {
                joined.add(item);
            }
        }
        return joined;
    }
}

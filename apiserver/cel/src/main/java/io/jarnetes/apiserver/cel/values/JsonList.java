package io.jarnetes.apiserver.cel.values;

import java.util.AbstractList;
import java.util.RandomAccess;
import tools.jackson.databind.node.ArrayNode;

/** A JSON array without a schema, seen as a list. */
final class JsonList extends AbstractList<Object> implements RandomAccess {

    private final ArrayNode array;

    JsonList(ArrayNode array) {
        this.array = array;
    }

    @Override
    public Object get(int index) {
        return JsonValues.of(array.get(index));
    }

    @Override
    public int size() {
        return array.size();
    }
}

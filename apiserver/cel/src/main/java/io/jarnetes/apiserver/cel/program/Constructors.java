package io.jarnetes.apiserver.cel.program;

import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.StructValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Steps that create lists, maps and objects. */
final class Constructors {

    static final long LIST_COST = 10;
    static final long MAP_COST = 30;
    static final long STRUCT_COST = 40;

    private Constructors() {}

    /** An element; an optional one is left out when it has no value. */
    record Item(Step value, boolean optional) {}

    /** An entry; an optional one is left out when it has no value. */
    record Entry(Step key, Step value, boolean optional) {}

    /** {@code [1, 2]}. */
    record MakeList(List<Item> items) implements Step {
        @Override
        public Object run(Frame frame) throws EvaluationException {
            List<Object> list = new ArrayList<>(items.size());
            for (Item item : items) {
                Object value = item.value().run(frame);
                if (!item.optional()) {
                    list.add(value);
                } else {
                    optional(value).ifPresent(list::add);
                }
            }
            frame.charge(LIST_COST);
            return list;
        }
    }

    /** {@code {'a': 1}}. */
    record MakeMap(List<Entry> entries) implements Step {
        @Override
        public Object run(Frame frame) throws EvaluationException {
            Map<Object, Object> map = new LinkedHashMap<>();
            for (Entry entry : entries) {
                Object key = frame.visited(entry.key().run(frame));
                Object value = entry.value().run(frame);
                if (!entry.optional()) {
                    map.put(key, value);
                } else {
                    optional(value).ifPresent(present -> map.put(key, present));
                }
            }
            frame.charge(MAP_COST);
            return map;
        }
    }

    /** {@code Object.spec{replicas: 1}}; the keys are constant names. */
    record MakeStruct(String typeName, List<Entry> fields) implements Step {
        @Override
        public Object run(Frame frame) throws EvaluationException {
            Map<String, Object> values = new LinkedHashMap<>();
            for (Entry field : fields) {
                String name = (String) field.key().run(frame);
                Object value = field.value().run(frame);
                if (!field.optional()) {
                    values.put(name, value);
                } else {
                    optional(value).ifPresent(present -> values.put(name, present));
                }
            }
            frame.charge(STRUCT_COST);
            return new StructValue(typeName, values);
        }
    }

    private static Optional<?> optional(Object value) throws EvaluationException {
        if (value instanceof Optional<?> optional) {
            return optional;
        }
        throw EvaluationException.noSuchOverload();
    }
}

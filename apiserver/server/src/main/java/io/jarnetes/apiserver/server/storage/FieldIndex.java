package io.jarnetes.apiserver.server.storage;

import java.util.function.Function;

/**
 * The objects of a cache by the value of a {@link Selection.Field}. Without it, each kubelet's list
 * would visit the Pods of all nodes. Immutable.
 */
record FieldIndex(
        Function<StoredObject, String> field,
        SortedSnapshot<SortedSnapshot<StoredObject>> byValue) {

    SortedSnapshot<StoredObject> objects(String value) {
        SortedSnapshot<StoredObject> found = byValue.get(value);
        return found == null ? SortedSnapshot.empty() : found;
    }

    FieldIndex with(StoredObject object) {
        String value = field.apply(object);
        return new FieldIndex(
                field, byValue.with(value, objects(value).with(object.key(), object)));
    }

    FieldIndex without(StoredObject object) {
        String value = field.apply(object);
        SortedSnapshot<StoredObject> rest = objects(value).without(object.key());
        return new FieldIndex(
                field, rest.size() == 0 ? byValue.without(value) : byValue.with(value, rest));
    }
}

package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects objects of a resource.
 *
 * @param keyPrefix of the resource, of a namespace, or a whole key with {@code exactKey}
 * @param filter by label and field selectors; null for all
 * @param field a field for which the filter requires a certain value, used to find the watches that
 *     an event concerns, and the objects of a list; null for none
 * @param converted a filter that may convert objects, by {@link ResourceStorage#field}; null for
 *     none. A conversion may call a webhook, so this never runs while the cache is locked
 */
public record Selection(
        String keyPrefix,
        boolean exactKey,
        @Nullable Predicate<StoredObject> filter,
        @Nullable Field field,
        @Nullable Predicate<StoredObject> converted) {

    /**
     * A field and its value.
     *
     * @param of returns the field's value in an object; the field is the same for all selections of
     *     a resource
     */
    public record Field(Function<StoredObject, String> of, String value) {}

    public Selection(
            String keyPrefix,
            boolean exactKey,
            @Nullable Predicate<StoredObject> filter,
            @Nullable Field field) {
        this(keyPrefix, exactKey, filter, field, null);
    }

    public Selection(String keyPrefix, boolean exactKey, @Nullable Predicate<StoredObject> filter) {
        this(keyPrefix, exactKey, filter, null);
    }

    /** All objects below a prefix. */
    public static Selection all(String keyPrefix) {
        return new Selection(keyPrefix, false, null);
    }

    /** The same with a filter that may convert objects. */
    public Selection afterConversion(Predicate<StoredObject> test) {
        return new Selection(keyPrefix, exactKey, filter, field, test);
    }

    /** The same with both filters in one, for lists, which read a snapshot of the cache. */
    Selection withOneFilter() {
        Predicate<StoredObject> late = converted;
        if (late == null) {
            return this;
        }
        return new Selection(
                keyPrefix, exactKey, object -> matches(object) && late.test(object), field);
    }

    boolean all() {
        return filter == null && !exactKey;
    }

    boolean matches(StoredObject object) {
        return (!exactKey || object.key().equals(keyPrefix))
                && (filter == null || filter.test(object));
    }

    /** The end of the range of keys, exclusive. */
    String end() {
        return exactKey ? keyPrefix + '\0' : EtcdKv.prefixEnd(keyPrefix);
    }
}

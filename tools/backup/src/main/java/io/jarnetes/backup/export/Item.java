package io.jarnetes.backup.export;

import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.RegistryNames.Place;
import org.jspecify.annotations.Nullable;

/**
 * A key, and the revision at which it is exported.
 *
 * @param write null, or the index of the value in the key's history. Salvaged writes can share an
 *     estimated revision, which then reads only the last of them.
 */
record Item(String key, Place place, long revision, @Nullable Integer write) {
    static final String NAMESPACES = "namespaces";
    static final String CRDS = "customresourcedefinitions";
    static final String VOLUMES = "persistentvolumes";
    static final String CLAIMS = "persistentvolumeclaims";

    boolean is(String type) {
        return place.type().equals(type);
    }

    boolean isCustom() {
        return place.type().contains(".");
    }

    boolean runsOnce() {
        return is("jobs") || is("pods");
    }

    boolean isDefaultAccount() {
        return is("serviceaccounts") && place.name().equals("default");
    }

    /** Whether deleting this object deletes others: a namespace's content, or a CRD's objects. */
    boolean isContainer() {
        return is(NAMESPACES) || is(CRDS);
    }

    boolean contains(Place other) {
        return isContainer() && place.name().equals(is(CRDS) ? other.type() : other.namespace());
    }

    Item at(long other) {
        return new Item(key, place, other, null);
    }

    /** The name in notes, which the commands accept too. */
    String name() {
        String namespace = place.namespace().isEmpty() ? "" : place.namespace() + "/";
        return KeyText.of(place.type() + "/" + namespace + place.name());
    }
}

package io.jarnetes.kubeclient.informers;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The names of a JSON object's fields, in order. All objects with these names share them. */
final class FieldNames {

    /** Up to here, scanning the hashes is about as fast as a map, and much smaller. */
    private static final int MAX_SCANNED = 32;

    private final String[] names;
    private final int[] hashes;
    private final @Nullable Map<String, Integer> positions;

    FieldNames(String[] names) {
        this.names = names;
        this.positions = names.length > MAX_SCANNED ? HashMap.newHashMap(names.length) : null;
        this.hashes = new int[positions == null ? names.length : 0];
        for (int i = 0; i < names.length; i++) {
            if (positions == null) {
                hashes[i] = names[i].hashCode();
            } else {
                positions.put(names[i], i);
            }
        }
    }

    String get(int index) {
        return names[index];
    }

    /** -1 if there is no such field. */
    int indexOf(Object name) {
        if (positions != null) {
            return positions.getOrDefault(name, -1);
        }
        int hash = name.hashCode();
        for (int i = 0; i < hashes.length; i++) {
            if (hashes[i] == hash && names[i].equals(name)) {
                return i;
            }
        }
        return -1;
    }

    boolean hasDuplicates() {
        for (int i = 0; i < names.length; i++) {
            if (indexOf(names[i]) != i) {
                return true;
            }
        }
        return false;
    }

    boolean matches(String[] others) {
        return Arrays.equals(names, others);
    }
}

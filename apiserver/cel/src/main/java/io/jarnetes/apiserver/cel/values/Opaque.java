package io.jarnetes.apiserver.cel.values;

/**
 * A value whose content only functions can read. Two of them are equal if {@code equals} says so.
 */
public interface Opaque {

    /** The type's name, such as {@code kubernetes.Quantity}. */
    String typeName();

    /** The length, if the cost of functions depends on it. */
    default long size() {
        return 1;
    }
}

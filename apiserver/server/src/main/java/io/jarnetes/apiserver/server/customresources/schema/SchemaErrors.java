package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.formats.errors.FieldError;

/** Paths and values as the errors of custom resources print them. */
final class SchemaErrors {

    /** How upstream prints the path of an error that belongs to no field. */
    static final String NO_FIELD = "<nil>";

    /** Every value below a key has the key in its path, so a longer one is cut off. */
    private static final int MAX_KEY_CHARACTERS = 1024;

    private SchemaErrors() {}

    /** A map's key as a path shows it. */
    static String key(String name) {
        return name.length() <= MAX_KEY_CHARACTERS
                ? name
                : name.substring(0, name.offsetByCodePoints(MAX_KEY_CHARACTERS - 1, 1)) + "...";
    }

    /** Joins two paths, each of which may be empty. */
    static String child(String path, String name) {
        return path.isEmpty() || name.isEmpty() ? path + name : path + "." + name;
    }

    /** The path of a declared field, {@code a.b}, or of a map's entry, {@code a[b]}. */
    static String member(String path, String name, StructuralSchema parent) {
        return parent.properties().containsKey(name)
                ? child(path, name)
                : path + "[" + key(name) + "]";
    }

    /** An error whose path starts at a value, with the path of that value in front. */
    static FieldError below(String path, FieldError error) {
        String own = error.field();
        String field = child(path, own.startsWith(".") ? own.substring(1) : own);
        return new FieldError(
                error.type(), field.isEmpty() ? NO_FIELD : field, error.value(), error.detail());
    }

    /** An error of the form {@code spec.size in body should be …}. */
    static FieldError inBody(String path, Object value, String complaint) {
        return FieldError.invalid(path, value, path + " in body " + complaint);
    }
}

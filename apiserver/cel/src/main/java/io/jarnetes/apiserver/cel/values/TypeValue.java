package io.jarnetes.apiserver.cel.values;

/** A type as a value, such as {@code int} in {@code type(x) == int}. */
public record TypeValue(String name) {

    @Override
    public String toString() {
        return name;
    }
}

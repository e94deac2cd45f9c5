package io.jarnetes.apiserver.cel.values;

/** The language's null. */
public enum Null {
    NULL;

    @Override
    public String toString() {
        return "null";
    }
}

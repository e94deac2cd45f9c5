package io.jarnetes.apiserver.server.printers;

/** What a row contains of its object, set by the query parameter {@code includeObject}. */
public enum IncludeObject {
    NONE,
    METADATA,
    OBJECT
}

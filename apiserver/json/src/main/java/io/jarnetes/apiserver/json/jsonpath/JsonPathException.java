package io.jarnetes.apiserver.json.jsonpath;

/** A path is malformed, or can't be followed in a document. */
public final class JsonPathException extends Exception {

    private static final long serialVersionUID = 1L;

    JsonPathException(String message) {
        // Without a stack trace, because every row of a table can have one.
        super(message, null, false, false);
    }
}

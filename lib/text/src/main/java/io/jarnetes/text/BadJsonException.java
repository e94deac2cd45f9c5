package io.jarnetes.text;

/** A text isn't JSON, or not the JSON that is expected; the message is upstream's. */
public final class BadJsonException extends Exception {
    private static final long serialVersionUID = 1L;

    private static final String INCOMPLETE = "unexpected EOF";

    public BadJsonException(String message) {
        super(message, null, false, false);
    }

    /** The exception for a text that ends within a value. */
    static BadJsonException incomplete() {
        return new BadJsonException(INCOMPLETE);
    }

    /** Whether more text could make it valid. */
    public boolean isIncomplete() {
        return INCOMPLETE.equals(getMessage());
    }
}

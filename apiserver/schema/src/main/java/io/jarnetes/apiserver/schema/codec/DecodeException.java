package io.jarnetes.apiserver.schema.codec;

/**
 * A body can't be read as an object of the wanted type. The message is upstream's, for a 400
 * BadRequest.
 */
public final class DecodeException extends Exception {
    private static final long serialVersionUID = 1L;

    /** What couldn't be read. */
    public enum Part {
        YAML,
        KIND,
        API_VERSION,
        /** A field of bytes. */
        BASE64,
        CONTENT
    }

    private final Part part;

    public DecodeException(String message) {
        this(Part.CONTENT, message);
    }

    DecodeException(Part part, String message) {
        super(message);
        this.part = part;
    }

    /** The message where upstream fills its types from maps, as for an apply, and not from JSON. */
    public String fromMapMessage() {
        return (part == Part.BASE64 ? "error decoding from json: " : "") + getMessage();
    }

    public Part part() {
        return part;
    }
}

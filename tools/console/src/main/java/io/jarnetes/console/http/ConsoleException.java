package io.jarnetes.console.http;

/** An error for the page. The message is one sentence that says what to do. */
public final class ConsoleException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The page sees these in lower case, with hyphens. */
    public enum Code {
        BAD_REQUEST(400),
        FUTURE_REVISION(400),
        UNAUTHORIZED(401),
        FORBIDDEN(403),
        READ_ONLY(403),
        NOT_FOUND(404),
        CONFLICT(409),
        COMPACTED(410),
        TOO_MANY(429),
        INTERNAL(500),
        /** This kind of console can't do it, for example without members in its process. */
        ABSENT(501),
        UNAVAILABLE(503);

        final int status;

        Code(int status) {
            this.status = status;
        }
    }

    private final Code code;

    public ConsoleException(Code code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    public Code code() {
        return code;
    }
}

package io.jarnetes.apiserver.json.patch;

/** A patch that is malformed or does not fit its object; the message is upstream's. */
public final class PatchException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private boolean failedTest;

    /** The status of the response. */
    public enum Kind {
        /** 400, reason BadRequest. */
        BAD_REQUEST,
        /** 413, reason RequestEntityTooLarge. */
        TOO_LARGE,
        /**
         * 422, reason Invalid. Upstream sends "the server rejected our request due to an error in
         * our request" instead of the message.
         */
        UNPROCESSABLE,
        /** 500 with the message. */
        INTERNAL
    }

    PatchException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    static PatchException badRequest(String message) {
        return new PatchException(Kind.BAD_REQUEST, message);
    }

    static PatchException testFailed(String path) {
        PatchException error =
                new PatchException(
                        Kind.UNPROCESSABLE, "testing value " + path + " failed: test failed");
        error.failedTest = true;
        return error;
    }

    /** Whether a JSON patch's operation {@code test} has found another value. */
    public boolean isFailedTest() {
        return failedTest;
    }

    public Kind kind() {
        return kind;
    }
}

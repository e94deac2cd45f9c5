package io.jarnetes.apiserver.cel.compile;

/** Says what is wrong with an expression, and where. */
public final class CompilationException extends Exception {
    private static final long serialVersionUID = 1;

    CompilationException(String message) {
        super(message, null, false, false);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}

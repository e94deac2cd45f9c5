package io.jarnetes.apiserver.server.cel;

/** Says why an expression can't be compiled or evaluated. */
public final class ExpressionException extends Exception {
    private static final long serialVersionUID = 1;

    /** What went wrong. */
    public enum Kind {
        /** The expression itself has errors. */
        COMPILATION,
        /** Evaluation failed with these values, as for a missing field. */
        EVALUATION,
        /** Evaluation failed because of the types of these values. */
        NO_OVERLOAD,
        /** The expression alone exceeds the limit for one. */
        CALL_LIMIT,
        /** All expressions together exceed the budget; no further ones are evaluated. */
        BUDGET
    }

    private final Kind kind;

    public ExpressionException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}

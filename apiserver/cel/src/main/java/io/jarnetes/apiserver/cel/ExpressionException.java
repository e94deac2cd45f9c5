package io.jarnetes.apiserver.cel;

import io.jarnetes.apiserver.formats.errors.FieldError;

/** Says why an expression can't be compiled or evaluated. */
public final class ExpressionException extends Exception {
    private static final long serialVersionUID = 1;

    /** What went wrong. */
    public enum Kind {
        /** The expression itself has errors. */
        COMPILATION,
        /** A constant part of it can only fail. */
        INSTANTIATION,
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

    /** As the error of the field that has this expression. */
    public FieldError at(String field, String expression) {
        return kind == Kind.INSTANTIATION
                ? new FieldError(FieldError.Type.INTERNAL, field, null, getMessage())
                : FieldError.invalid(field, expression, getMessage());
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}

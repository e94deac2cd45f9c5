package io.jarnetes.apiserver.cel.values;

/**
 * Ends an expression that costs too much. No operator around the failing part can catch this, as
 * {@code ||} does with other errors.
 */
public final class CostLimitException extends EvaluationException {
    private static final long serialVersionUID = 1;

    private static final String MESSAGE = "operation cancelled: actual cost limit exceeded";

    public CostLimitException(String message) {
        super(message);
    }

    public static CostLimitException ofCost() {
        return new CostLimitException(MESSAGE);
    }

    /** For the limits that upstream doesn't have. */
    public static CostLimitException because(String reason) {
        return new CostLimitException(MESSAGE + ": " + reason);
    }
}

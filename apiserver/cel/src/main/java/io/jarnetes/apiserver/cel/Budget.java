package io.jarnetes.apiserver.cel;

/** The total cost that the expressions of one object may have. For one thread. */
public final class Budget {

    /** For one expression: about a tenth of a second of computing. */
    public static final long CALL = 1_000_000;

    /** For all rules of a custom resource, or all expressions of a policy's binding. */
    public static final long OBJECT = 10_000_000;

    /** For the match conditions of a webhook or policy. */
    public static final long MATCH_CONDITIONS = 2_500_000;

    private long left;

    public Budget(long units) {
        this.left = units;
    }

    /** Takes units from the budget. If it has too few, the result is false and nothing is left. */
    public boolean spend(long units) {
        if (units > left) {
            left = -1;
            return false;
        }
        left -= units;
        return true;
    }

    /** Whether an expression needed more than was left. */
    public boolean exceeded() {
        return left < 0;
    }

    public long left() {
        return left;
    }
}

package io.jarnetes.apiserver.cel.program;

import io.jarnetes.apiserver.cel.values.CostLimitException;
import io.jarnetes.apiserver.cel.values.Sizes;
import org.jspecify.annotations.Nullable;

/** The state of one run of a program. */
final class Frame {

    private static final long MAX_STEPS = 10_000_000;

    /** Variables of loops; an exception takes the place of a value that couldn't be computed. */
    final @Nullable Object[] slots;

    private final Variables variables;
    private final long limit;
    private long cost;
    private long steps;

    Frame(Variables variables, int slots, long limit) {
        this.variables = variables;
        this.slots = new Object[slots];
        this.limit = limit;
    }

    @Nullable Object variable(String name) {
        return variables.get(name);
    }

    void charge(long amount) throws CostLimitException {
        cost += Math.min(amount, Long.MAX_VALUE - cost);
        if (cost > limit) {
            throw CostLimitException.ofCost();
        }
    }

    /**
     * Counts work that upstream's costs leave out. It has a limit of its own, so that costs and
     * budgets stay the same as upstream's.
     */
    void work(long amount) throws CostLimitException {
        steps += amount;
        if (steps > MAX_STEPS) {
            throw CostLimitException.because("more than " + MAX_STEPS + " steps");
        }
    }

    /** Counts the work of visiting all elements of a value, as for its hash code. */
    Object visited(Object value) throws CostLimitException {
        if (!(value instanceof String)) {
            work(Sizes.builtElements(value));
        }
        return value;
    }

    long cost() {
        return cost;
    }
}

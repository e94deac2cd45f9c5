package io.jarnetes.apiserver.cel.program;

import io.jarnetes.apiserver.cel.values.CostLimitException;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import java.util.List;
import java.util.Map;

/**
 * The loop that macros such as {@code all} and {@code map} expand to: it iterates over a list or
 * map and accumulates a result.
 *
 * @param item the slot of the element or key; with a second variable, of the index or key
 * @param second the slot of the element or value; -1 with a single variable
 * @param gathered the slot of the accumulated result
 */
record Loop(
        Step range,
        int item,
        int second,
        int gathered,
        Step initial,
        Step condition,
        Step step,
        Step result)
        implements Step {

    @Override
    public Object run(Frame frame) throws EvaluationException {
        Object over = range.run(frame);
        gather(frame, initial);
        switch (over) {
            case List<?> list -> {
                for (int i = 0; i < list.size(); i++) {
                    boolean single = second < 0;
                    if (!turn(
                            frame, single ? list.get(i) : (long) i, single ? over : list.get(i))) {
                        break;
                    }
                }
            }
            case Map<?, ?> map -> {
                for (Map.Entry<?, ?> each : map.entrySet()) {
                    if (!turn(frame, each.getKey(), each.getValue())) {
                        break;
                    }
                }
            }
            default -> throw EvaluationException.noSuchOverload();
        }
        return result.run(frame);
    }

    private boolean turn(Frame frame, Object first, Object other) throws EvaluationException {
        frame.work(1);
        frame.slots[item] = first;
        if (second >= 0) {
            frame.slots[second] = other;
        }
        if (condition.run(frame).equals(false)) {
            return false;
        }
        gather(frame, step);
        return true;
    }

    /** Stores an error like a value, because a later iteration may make it irrelevant. */
    private void gather(Frame frame, Step value) throws CostLimitException {
        try {
            frame.slots[gathered] = value.run(frame);
        } catch (CostLimitException e) {
            throw e;
        } catch (EvaluationException e) {
            frame.slots[gathered] = e;
        }
    }
}

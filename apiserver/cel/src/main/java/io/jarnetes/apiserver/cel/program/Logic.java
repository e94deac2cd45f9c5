package io.jarnetes.apiserver.cel.program;

import io.jarnetes.apiserver.cel.values.CostLimitException;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code &&} and {@code ||}: the first operand that decides counts, and an error of the other is
 * ignored.
 *
 * @param decisive the value that decides: false for and, true for or
 */
record Logic(List<Step> terms, boolean decisive) implements Step {

    @Override
    public Object run(Frame frame) throws EvaluationException {
        @Nullable EvaluationException failed = null;
        for (Step term : terms) {
            try {
                Object value = term.run(frame);
                if (value.equals(decisive)) {
                    return decisive;
                }
                if (!(value instanceof Boolean) && failed == null) {
                    failed = EvaluationException.noSuchOverload();
                }
            } catch (CostLimitException e) {
                throw e;
            } catch (EvaluationException e) {
                failed = failed == null ? e : failed;
            }
        }
        if (failed != null) {
            throw failed;
        }
        return !decisive;
    }

    /**
     * {@code a ? b : c}. For a branch that is an attribute, the unit for the attribute as a whole
     * isn't charged.
     */
    record Choice(Step condition, Step yes, Step no) implements Step {
        @Override
        public Object run(Frame frame) throws EvaluationException {
            Object holds = condition.run(frame);
            if (!(holds instanceof Boolean truth)) {
                throw EvaluationException.noSuchOverload();
            }
            Step chosen = truth ? yes : no;
            return chosen instanceof Attribute attribute
                    ? attribute.find(frame)
                    : chosen.run(frame);
        }
    }

    /** Whether a loop may go on: it ends only for {@code false}, not for errors. */
    record NotFalse(Step value) implements Step {
        @Override
        public Object run(Frame frame) throws EvaluationException {
            Object result;
            try {
                result = value.run(frame);
            } catch (CostLimitException e) {
                throw e;
            } catch (EvaluationException e) {
                result = true;
            }
            frame.charge(1);
            return !result.equals(false);
        }
    }
}

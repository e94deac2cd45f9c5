package io.jarnetes.apiserver.cel.program;

import io.jarnetes.apiserver.cel.values.EvaluationException;
import java.util.Optional;

/**
 * {@code a.or(b)} and {@code a.orValue(b)}: the second is evaluated only if the first has no value.
 *
 * @param value whether the second is a plain value instead of an optional one
 */
record Alternative(Step first, Step second, boolean value) implements Step {

    @Override
    public Object run(Frame frame) throws EvaluationException {
        if (!(first.run(frame) instanceof Optional<?> optional)) {
            throw EvaluationException.noSuchOverload();
        }
        if (optional.isPresent()) {
            return value ? optional.get() : optional;
        }
        return second.run(frame);
    }
}

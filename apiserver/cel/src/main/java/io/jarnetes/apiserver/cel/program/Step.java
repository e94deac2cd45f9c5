package io.jarnetes.apiserver.cel.program;

import io.jarnetes.apiserver.cel.values.EvaluationException;

/** One node of a program. */
@FunctionalInterface
interface Step {

    /**
     * Computes the value, and charges the frame for it.
     *
     * @throws EvaluationException for an error of the language
     */
    Object run(Frame frame) throws EvaluationException;

    /** A value that is known at planning time; it costs nothing. */
    record Constant(Object value) implements Step {
        @Override
        public Object run(Frame frame) {
            return value;
        }
    }
}

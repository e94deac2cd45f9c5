package io.jarnetes.apiserver.cel.values;

import java.util.Optional;

/** An object whose fields are computed when an expression asks for them. */
public interface LazyObject {

    /**
     * The value of a field; empty if there is none.
     *
     * @throws EvaluationException when it can't be computed
     */
    Optional<Object> field(String name) throws EvaluationException;
}

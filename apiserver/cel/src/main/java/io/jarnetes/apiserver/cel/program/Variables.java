package io.jarnetes.apiserver.cel.program;

import org.jspecify.annotations.Nullable;

/** The variables of one run. */
@FunctionalInterface
public interface Variables {

    /**
     * The value of a variable, null if it isn't set; may be called several times for the same one.
     */
    @Nullable Object get(String name);
}

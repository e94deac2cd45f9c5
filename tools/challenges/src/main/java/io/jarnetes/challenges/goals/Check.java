package io.jarnetes.challenges.goals;

import java.util.List;
import java.util.function.Consumer;

/** One check of {@code challenge.yaml}; see {@link Checks}. */
public final class Check {

    final Rule rule;
    private final List<Consumer<Baseline>> preparations;

    Check(Rule rule, List<Consumer<Baseline>> preparations) {
        this.rule = rule;
        this.preparations = List.copyOf(preparations);
    }

    /** Saves the expected values in the baseline. Fails if the set-up lacks a named object. */
    void prepare(Baseline baseline) {
        preparations.forEach(each -> each.accept(baseline));
    }
}

package io.jarnetes.apiserver.server.registry.coordination;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;

/** Leases, for leader election and the heartbeats of nodes. */
public final class Leases implements Strategy {

    public static final Declaration KIND =
            Declaration.of("coordination.k8s.io", "leases")
                    .anyFinalizer()
                    .createOnUpdate()
                    .conditionalUpdate()
                    .disabled("spec.preferredHolder", "spec.strategy")
                    .strategy(_ -> new Leases());

    static final String OLDEST_EMULATION_VERSION = "OldestEmulationVersion";

    private Leases() {}

    @Override
    public void validate(Field object) {
        Field spec = object.at("spec");
        Field seconds = spec.at("leaseDurationSeconds");
        if (seconds.set() && seconds.number() <= 0) {
            seconds.invalid("must be greater than 0");
        }
        spec.at("leaseTransitions").nonNegative();
        Field strategy = spec.at("strategy");
        strategy.whenSet(Leases::strategy);
        if (!spec.at("preferredHolder").empty() && strategy.empty()) {
            spec.at("preferredHolder").forbidden("may only be specified if `strategy` is defined");
        }
    }

    /** The strategy of a coordinated election: upstream's own, or one with a domain. */
    static void strategy(Field strategy) {
        // Upstream repeats the field's name in the path.
        Field name = strategy.at("strategy").holding(strategy.value());
        if (name.text().contains("/")) {
            name.follows(NameRules::qualifiedName);
        } else {
            name.alwaysOneOf(List.of(OLDEST_EMULATION_VERSION));
        }
    }
}

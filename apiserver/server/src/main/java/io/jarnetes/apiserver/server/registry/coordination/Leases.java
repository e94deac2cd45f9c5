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
        if (strategy.set()) {
            Field at = strategy.at("strategy");
            if (strategy.text().contains("/")) {
                at.errors()
                        .invalid(
                                at.path(),
                                strategy.text(),
                                NameRules.qualifiedName(strategy.text()));
            } else if (!strategy.text().equals("OldestEmulationVersion")) {
                at.errors()
                        .notSupported(
                                at.path(), strategy.text(), List.of("OldestEmulationVersion"));
            }
        }
        if (!spec.at("preferredHolder").empty() && strategy.empty()) {
            spec.at("preferredHolder").forbidden("may only be specified if `strategy` is defined");
        }
    }
}

package io.jarnetes.apiserver.server.registry.coordination;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.text.Semver;
import tools.jackson.databind.node.ObjectNode;

/** LeaseCandidates, for coordinated leader election. */
public final class LeaseCandidates implements Strategy {

    public static final Declaration KIND =
            Declaration.of("coordination.k8s.io", "leasecandidates")
                    .names(NameRule.CONFIG_KEY)
                    .anyFinalizer()
                    .createOnUpdate()
                    .conditionalUpdate()
                    .strategy(_ -> new LeaseCandidates());

    private static final Semver ZERO = Semver.parse("0.0.0");

    private LeaseCandidates() {}

    @Override
    public void validate(Field candidate) {
        Field spec = candidate.at("spec");
        spec.at("leaseName").needed();
        Field emulation = spec.at("emulationVersion");
        Field binary = spec.at("binaryVersion");
        Semver emulated = version(emulation);
        binary.needed();
        if (version(binary).compareTo(emulated) < 0 && !binary.empty() && !emulation.empty()) {
            binary.invalid("must be greater than or equal to `emulationVersion`");
        }
        Field strategy = spec.at("strategy");
        if (strategy.text().equals(Leases.OLDEST_EMULATION_VERSION) && emulated.equals(ZERO)) {
            emulation.required("must be specified when `strategy` is 'OldestEmulationVersion'");
        }
        if (strategy.empty()) {
            strategy.required("");
        } else {
            Leases.strategy(strategy);
        }
    }

    @Override
    public void validateUpdate(Field candidate, ObjectNode old) {
        validate(candidate);
        candidate.at("spec").at("leaseName").unchanged(old.at("/spec/leaseName"));
    }

    /** Reports an invalid version. Like a missing one, it then counts as 0.0.0. */
    private static Semver version(Field version) {
        try {
            return version.empty() ? ZERO : Semver.parse(version.text());
        } catch (IllegalArgumentException e) {
            version.invalid("must be a valid semantic version");
            return ZERO;
        }
    }
}

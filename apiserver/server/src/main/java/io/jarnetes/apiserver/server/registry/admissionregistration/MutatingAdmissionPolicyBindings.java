package io.jarnetes.apiserver.server.registry.admissionregistration;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Bindings that put a MutatingAdmissionPolicy into effect. */
public final class MutatingAdmissionPolicyBindings implements Strategy {

    public static final Declaration KIND =
            Declaration.of("admissionregistration.k8s.io", "mutatingadmissionpolicybindings")
                    .prefixInUpdates()
                    .anyFinalizer()
                    .generation(Generation.SPEC)
                    .conditionalUpdate()
                    .strategy(_ -> new MutatingAdmissionPolicyBindings());

    private MutatingAdmissionPolicyBindings() {}

    @Override
    public void validate(Field binding) {
        validateSpec(binding);
        WebhookRules.reservedName(binding);
    }

    @Override
    public void validateUpdate(Field binding, ObjectNode old) {
        validateSpec(binding);
    }

    private static void validateSpec(Field binding) {
        Field spec = binding.at("spec");
        PolicyRules.binding(spec);
        PolicyRules.changesOnly(spec.at("matchResources"));
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WebhookRules.nameWarnings(object);
    }
}

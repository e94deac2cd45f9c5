package io.jarnetes.apiserver.server.registry.admissionregistration;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Bindings that put a ValidatingAdmissionPolicy into effect. */
public final class ValidatingAdmissionPolicyBindings implements Strategy {

    public static final Declaration KIND =
            Declaration.of("admissionregistration.k8s.io", "validatingadmissionpolicybindings")
                    .prefixInUpdates()
                    .anyFinalizer()
                    .generation(Generation.SPEC)
                    .conditionalUpdate()
                    .strategy(_ -> new ValidatingAdmissionPolicyBindings());

    private ValidatingAdmissionPolicyBindings() {}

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
        Field actions = spec.at("validationActions");
        Set<String> seen = new HashSet<>();
        for (Field action : actions.items()) {
            action.optionalOneOf(List.of("Audit", "Deny", "Warn"));
            if (!seen.add(action.text())) {
                action.duplicate();
            }
        }
        if (seen.containsAll(List.of("Deny", "Warn"))) {
            actions.invalid(
                    "must not contain both Deny and Warn (repeating the same validation failure"
                            + " information in the API response and headers serves no purpose)");
        }
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WebhookRules.nameWarnings(object);
    }
}

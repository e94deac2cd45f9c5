package io.jarnetes.apiserver.server.registry.admissionregistration;

import io.jarnetes.apiserver.server.admission.policies.PolicyLanguage;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** MutatingAdmissionPolicies: changes of requests, written in CEL. */
public final class MutatingAdmissionPolicies implements Strategy {

    public static final Declaration KIND =
            Declaration.of("admissionregistration.k8s.io", "mutatingadmissionpolicies")
                    .prefixInUpdates()
                    .anyFinalizer()
                    .generation(Generation.SPEC)
                    .conditionalUpdate()
                    .strategy(_ -> new MutatingAdmissionPolicies());

    private MutatingAdmissionPolicies() {}

    @Override
    public void validate(Field policy) {
        mutatingSpec(policy, true);
        WebhookRules.reservedName(policy);
    }

    @Override
    public void validateUpdate(Field policy, ObjectNode old) {
        mutatingSpec(policy, PolicyRules.conditionsChanged(policy, old));
    }

    private static void mutatingSpec(Field policy, boolean conditions) {
        Field spec = policy.at("spec");
        PolicyRules.common(spec, conditions);
        PolicyRules.changesOnly(spec.at("matchConstraints"));
        PolicyLanguage language = PolicyLanguage.of(spec.value());
        PolicyRules.variables(spec.at("variables"), language);
        Field mutations = spec.at("mutations");
        if (mutations.empty()) {
            mutations.required("mutations must contain at least one item");
        }
        mutations.items().forEach(each -> mutation(each, language));
        spec.at("reinvocationPolicy").nonEmptyOneOf(List.of("IfNeeded", "Never"));
    }

    private static void mutation(Field mutation, PolicyLanguage language) {
        Field type = mutation.at("patchType");
        type.nonEmptyOneOf(List.of("ApplyConfiguration", "JSONPatch"));
        switch (type.text()) {
            case "JSONPatch" ->
                    patch(mutation, language, "jsonPatch", "applyConfiguration", "list(JSONPatch)");
            case "ApplyConfiguration" ->
                    patch(mutation, language, "applyConfiguration", "jsonPatch", "Object");
            default -> {}
        }
    }

    private static void patch(
            Field mutation, PolicyLanguage language, String own, String other, String result) {
        String type = " when patchType is " + mutation.at("patchType").text();
        Field patch = mutation.at(own);
        if (patch.set()) {
            Field expression = patch.at("expression");
            String text = expression.text().strip();
            if (text.isEmpty()) {
                expression.required("");
            } else {
                PolicyRules.compiles(expression, text, language.patches(), List.of(result));
            }
        } else {
            patch.required("must be specified" + type);
        }
        Field wrong = mutation.at(other);
        if (wrong.set()) {
            wrong.invalid("{" + other + "}", "must not be specified" + type);
        }
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WebhookRules.nameWarnings(object);
    }
}

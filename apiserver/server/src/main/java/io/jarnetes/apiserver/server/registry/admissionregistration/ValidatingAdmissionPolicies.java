package io.jarnetes.apiserver.server.registry.admissionregistration;

import io.jarnetes.apiserver.json.jsonpath.JsonPath;
import io.jarnetes.apiserver.json.jsonpath.JsonPathException;
import io.jarnetes.apiserver.server.admission.matching.RequestExpression;
import io.jarnetes.apiserver.server.admission.policies.PolicyLanguage;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.ConditionRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** ValidatingAdmissionPolicies: checks of requests, written in CEL. */
public final class ValidatingAdmissionPolicies implements Strategy {

    public static final Declaration KIND =
            Declaration.of("admissionregistration.k8s.io", "validatingadmissionpolicies")
                    .prefixInUpdates()
                    .anyFinalizer()
                    .generation(Generation.SPEC)
                    .conditionalUpdate()
                    .statusKeeps("metadata")
                    .strategy(_ -> new ValidatingAdmissionPolicies());

    private static final int MAX_ANNOTATIONS = 20;
    private static final int MAX_ANNOTATION_BYTES = 5 * 1024;
    private static final List<String> REASONS =
            List.of("Forbidden", "Invalid", "RequestEntityTooLarge");
    private static final String NOTHING =
            "validations or auditAnnotations must contain at least one item";

    private ValidatingAdmissionPolicies() {}

    @Override
    public void validate(Field policy) {
        validatingSpec(policy, true);
        WebhookRules.reservedName(policy);
    }

    @Override
    public void validateUpdate(Field policy, ObjectNode old) {
        validatingSpec(policy, PolicyRules.conditionsChanged(policy, old));
    }

    private static void validatingSpec(Field policy, boolean conditions) {
        Field spec = policy.at("spec");
        PolicyRules.common(spec, conditions);
        PolicyLanguage language = PolicyLanguage.of(spec.value());
        PolicyRules.variables(spec.at("variables"), language);
        Field validations = spec.at("validations");
        Field annotations = spec.at("auditAnnotations");
        if (validations.empty() && annotations.empty()) {
            validations.required(NOTHING);
            annotations.required(NOTHING);
            return;
        }
        validations.items().forEach(each -> validation(each, language));
        if (annotations.size() > MAX_ANNOTATIONS) {
            annotations.invalid(
                    shown(annotations),
                    "must not have more than " + MAX_ANNOTATIONS + " auditAnnotations");
        }
        Set<String> keys = new HashSet<>();
        for (Field annotation : annotations.items()) {
            annotation(annotation, policy.at("metadata").at("name").text(), language);
            if (!keys.add(annotation.at("key").text())) {
                annotation.at("key").duplicate();
            }
        }
    }

    /** The annotations as upstream's internal type prints them. */
    private static ArrayNode shown(Field annotations) {
        ArrayNode shown = JsonNodeFactory.instance.arrayNode();
        for (Field each : annotations.items()) {
            shown.addObject()
                    .put("Key", each.at("key").text())
                    .put("ValueExpression", each.at("valueExpression").text());
        }
        return shown;
    }

    private static void validation(Field validation, PolicyLanguage language) {
        Field expression = validation.at("expression");
        if (expression.text().isBlank()) {
            expression.required("expression is not specified");
        } else {
            PolicyRules.compiles(
                    expression, expression.text(), language.expressions(), List.of("bool"));
        }
        Field messages = validation.at("messageExpression");
        if (!messages.text().isBlank()) {
            PolicyRules.compiles(messages, messages.text(), language.messages(), List.of("string"));
        } else if (!messages.text().isEmpty()) {
            messages.invalid("must be non-empty if specified");
        }
        Field message = validation.at("message");
        String text = message.text().strip();
        if (text.isEmpty() && !message.text().isEmpty()) {
            message.invalid("must be non-empty if specified");
        } else if (text.contains("\n") || text.contains("\r")) {
            message.invalid("must not contain line breaks");
        }
        validation.at("reason").optionalOneOf(REASONS);
    }

    private static void annotation(Field annotation, String policy, PolicyLanguage language) {
        Field key = annotation.at("key");
        if (policy.isEmpty()) {
            key.invalid("requires metadata.name be non-empty");
        } else {
            String name = policy + "/" + key.text();
            key.invalid(name, NameRules.qualifiedName(name));
        }
        Field value = annotation.at("valueExpression");
        String text = value.text().strip();
        if (text.isEmpty()) {
            value.required("valueExpression is not specified");
        } else if (text.getBytes(StandardCharsets.UTF_8).length > MAX_ANNOTATION_BYTES) {
            value.required("must not exceed " + MAX_ANNOTATION_BYTES + " bytes in length");
        } else {
            RequestExpression.compile(language.expressions(), text, List.of("string", "null_type"))
                    .report(value.path(), value.text(), value.errors());
        }
    }

    @Override
    public void validateStatusUpdate(Field policy, ObjectNode old) {
        Field status = policy.at("status");
        for (Field each : status.at("typeChecking").at("expressionWarnings").items()) {
            each.at("warning").needed();
            fieldRef(each.at("fieldRef"));
        }
        ConditionRules.validate(status.at("conditions"));
    }

    private static void fieldRef(Field path) {
        if (path.text().isBlank()) {
            path.required("");
            return;
        }
        try {
            JsonPath.parse(path.text().strip());
        } catch (JsonPathException e) {
            path.invalid("invalid JSONPath: " + e.getMessage());
        }
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WebhookRules.nameWarnings(object);
    }
}

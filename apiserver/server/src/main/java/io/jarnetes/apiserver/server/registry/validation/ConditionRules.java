package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The rules of {@code metav1.Condition}. */
public final class ConditionRules {

    private static final Pattern REASON = Pattern.compile("[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?");
    private static final int MAX_REASON_BYTES = 1024;
    private static final int MAX_MESSAGE_BYTES = 32 * 1024;

    private ConditionRules() {}

    public static void validate(Field conditions) {
        Set<String> types = new HashSet<>();
        for (Field condition : conditions.items()) {
            Field type = condition.at("type");
            type.called(condition.path()).unique(types);
            if (type.empty()) {
                type.required("is required");
            }
            type.unlessEmpty(NameRules::qualifiedName);
            condition.at("status").nonEmptyOneOf(List.of("False", "True", "Unknown"));
            if (condition.at("observedGeneration").number() < 0) {
                condition.at("observedGeneration").invalid("must be greater than or equal to zero");
            }
            condition.at("lastTransitionTime").needed();
            condition.at("reason").needed(ConditionRules::reason);
            condition.at("reason").maxBytes(MAX_REASON_BYTES);
            condition.at("message").maxBytes(MAX_MESSAGE_BYTES);
        }
    }

    private static List<String> reason(String reason) {
        return REASON.matcher(reason).matches()
                ? List.of()
                : List.of(
                        NameRules.regex(
                                "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_'",
                                REASON.pattern(),
                                "my_name",
                                "MY_NAME",
                                "MyName",
                                "ReasonA,ReasonB",
                                "ReasonA:ReasonB"));
    }
}

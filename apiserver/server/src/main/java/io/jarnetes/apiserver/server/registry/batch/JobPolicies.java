package io.jarnetes.apiserver.server.registry.batch;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.GoQuote;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rules of {@code podFailurePolicy}, by which pods can make a Job fail, and of {@code
 * successPolicy}, by which some indexes are enough.
 */
final class JobPolicies {

    private static final List<String> ACTIONS = List.of("Count", "FailIndex", "FailJob", "Ignore");
    private static final List<String> OPERATORS = List.of("In", "NotIn");
    private static final List<String> STATUSES = List.of("False", "True", "Unknown");

    private static final int MAX_RULES = 20;
    private static final int MAX_CONDITIONS = 20;
    private static final int MAX_EXIT_CODES = 255;
    private static final int MAX_INDEXES_BYTES = 64 * 1024;

    private JobPolicies() {}

    static void failure(Field spec) {
        Field rules = spec.at("podFailurePolicy").at("rules");
        rules.maxItems(MAX_RULES);
        Field pod = spec.at("template").at("spec");
        Set<String> containers = new HashSet<>();
        for (String list : List.of("containers", "initContainers")) {
            pod.at(list).items().forEach(each -> containers.add(each.at("name").text()));
        }
        for (Field rule : rules.items()) {
            Field action = rule.at("action");
            oneOf(action, ACTIONS);
            if (action.text().equals("FailIndex") && !spec.at("backoffLimitPerIndex").set()) {
                action.invalid("requires the backoffLimitPerIndex to be set");
            }
            failureRule(rule, containers);
        }
    }

    private static void failureRule(Field rule, Set<String> containers) {
        Field codes = rule.at("onExitCodes");
        Field conditions = rule.at("onPodConditions");
        if (codes.set()) {
            exitCodes(codes, containers);
        }
        conditions.maxItems(MAX_CONDITIONS);
        for (Field condition : conditions.items()) {
            condition.at("type").follows(NameRules::qualifiedName);
            oneOf(condition.at("status"), STATUSES);
        }
        if (codes.set() && !conditions.empty()) {
            JobRules.invalidWithoutValue(
                    rule, "specifying both OnExitCodes and OnPodConditions is not supported");
        } else if (!codes.set() && conditions.empty()) {
            JobRules.invalidWithoutValue(
                    rule, "specifying one of OnExitCodes and OnPodConditions is required");
        }
    }

    private static void exitCodes(Field codes, Set<String> containers) {
        oneOf(codes.at("operator"), OPERATORS);
        Field container = codes.at("containerName");
        if (container.set() && !containers.contains(container.text())) {
            container.invalid(
                    "must be one of the container or initContainer names in the pod template");
        }
        Field values = codes.at("values");
        if (values.empty()) {
            values.invalid("at least one value is required");
        }
        values.maxItems(MAX_EXIT_CODES);
        Set<Long> seen = new HashSet<>();
        boolean ordered = true;
        long previous = Long.MIN_VALUE;
        for (Field code : values.items()) {
            if (codes.at("operator").text().equals("In") && code.number() == 0) {
                code.invalidNumber("must not be 0 for the In operator");
            }
            if (!seen.add(code.number())) {
                code.duplicate(code.number());
            }
            ordered &= previous <= code.number();
            previous = code.number();
        }
        if (!ordered) {
            values.invalid("must be ordered");
        }
    }

    /** Like {@link Field#nonEmptyOneOf}, but the error for a missing value lists the values too. */
    private static void oneOf(Field field, List<String> allowed) {
        if (field.empty()) {
            // Upstream prints the list as Go does: quoted, without commas.
            field.required(
                    allowed.stream()
                            .map(GoQuote::of)
                            .collect(Collectors.joining(" ", "valid values: [", "]")));
        } else {
            field.optionalOneOf(allowed);
        }
    }

    /**
     * Checks the success policy of an indexed Job; a Job without completions is refused elsewhere.
     */
    static void success(Field spec) {
        Field rules = spec.at("successPolicy").at("rules");
        if (rules.empty()) {
            rules.required(
                    "at least one rules must be specified when the successPolicy is specified");
        }
        rules.maxItems(MAX_RULES);
        rules.items().forEach(rule -> successRule(rule, spec.at("completions").number()));
    }

    private static void successRule(Field rule, long completions) {
        Field count = rule.at("succeededCount");
        Field indexes = rule.at("succeededIndexes");
        if (!count.set() && !indexes.set()) {
            rule.required("at least one of succeededCount or succeededIndexes must be specified");
        }
        if (indexes.text().length() > MAX_INDEXES_BYTES) {
            indexes.tooLong(MAX_INDEXES_BYTES);
        }
        long total = IndexList.validate(rule, "succeededIndexes", completions);
        count.nonNegative();
        JobRules.atMost(count, completions, " (the number of specified completions)");
        if (indexes.set()) {
            JobRules.atMost(
                    count,
                    total,
                    " (the number of indexes in the specified succeededIndexes field)");
        }
    }
}

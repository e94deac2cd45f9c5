package io.jarnetes.apiserver.server.registry.batch;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.validation.DomainPaths;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rules for the spec of a Job, also in a CronJob's template; errors come in upstream's order.
 */
final class JobRules {

    private static final String INDEXED = "Indexed";
    private static final List<String> MODES = List.of("NonIndexed", INDEXED);
    private static final List<String> REPLACEMENTS = List.of("Failed", "TerminatingOrFailed");
    private static final List<String> NUMBERS =
            List.of(
                    "parallelism",
                    "completions",
                    "activeDeadlineSeconds",
                    "backoffLimit",
                    "ttlSecondsAfterFinished",
                    "backoffLimitPerIndex",
                    "maxFailedIndexes");

    private static final int MAX_PARALLELISM_OF_INDEXED = 100_000;
    private static final int MAX_FAILED_INDEXES = 100_000;
    private static final int MANY_COMPLETIONS = 100_000;
    private static final int MAX_AT_MANY_COMPLETIONS = 10_000;
    private static final int MAX_MANAGED_BY_BYTES = 63;

    private final PodRules pods;

    JobRules(PodRules pods) {
        this.pods = pods;
    }

    void validateSpec(Field spec) {
        NUMBERS.forEach(name -> spec.at(name).nonNegative());
        Field perIndex = spec.at("backoffLimitPerIndex");
        if (spec.at("maxFailedIndexes").set() && !perIndex.set()) {
            perIndex.required("when maxFailedIndexes is specified");
        }
        spec.at("managedBy").whenSet(JobRules::managedBy);
        Field mode = spec.at("completionMode");
        mode.optionalOneOf(MODES);
        if (isIndexed(spec)) {
            indexed(spec);
        } else if (!mode.set() || mode.text().equals("NonIndexed")) {
            for (Field field : List.of(perIndex, spec.at("maxFailedIndexes"))) {
                field.whenSet(limit -> limit.invalid("requires indexed completion mode"));
            }
        }
        policies(spec);
        pods.validateTemplate(spec.at("template"));
        restartPolicy(spec);
    }

    /** Like {@link #validateSpec}, for templates of Jobs, whose selectors are always generated. */
    void validateTemplate(Field spec) {
        validateSpec(spec);
        spec.at("selector").whenSet(given -> given.invalid("`selector` will be auto-generated"));
        if (spec.at("manualSelector").flag()) {
            spec.at("manualSelector").notSupported(true, List.of("nil", "false"));
        }
    }

    /**
     * Checks that an update changes only fields that can change. The completions of an indexed Job
     * can.
     */
    void validateUpdate(Field spec, JsonNode oldJob) {
        JsonNode old = oldJob.path("spec");
        Field completions = spec.at("completions");
        Field parallelism = spec.at("parallelism");
        if (!isIndexed(spec)) {
            immutable(spec, old, "completions");
        } else if (!same(spec, old, "completions")
                && completions.value().asLong(-1) != parallelism.value().asLong(-1)) {
            completions.invalid(
                    completions.value(),
                    "can only be modified in tandem with " + parallelism.path());
        }
        immutable(spec, old, "selector");
        if (isIdle(oldJob)) {
            idleTemplate(spec.at("template").at("spec"), old.at("/template/spec"));
        } else {
            immutable(spec, old, "template");
        }
        immutable(spec, old, "completionMode");
        immutable(spec, old, "podFailurePolicy");
        immutable(spec, old, "backoffLimitPerIndex");
        immutable(spec, old, "managedBy");
        immutable(spec, old, "successPolicy");
    }

    /** Whether a Job is suspended, and its controller has no pods for it. */
    private static boolean isIdle(JsonNode job) {
        JsonNode status = job.path("status");
        return Trees.flag(job, "spec", "suspend")
                && status.path("active").asLong(0) == 0
                && (!status.hasNonNull("startTime")
                        || JobStatusRules.value(status, "Suspended").equals("True"));
    }

    /** A queue may decide where an idle Job runs and with what resources, but not what it runs. */
    private static void idleTemplate(Field pod, JsonNode old) {
        if (!Semantic.equal("core.v1.PodSpec", work(pod.value()), work(old))) {
            pod.invalidAs("PodSpec", Field.IMMUTABLE);
        }
    }

    private static JsonNode work(JsonNode podSpec) {
        ObjectNode copy = podSpec instanceof ObjectNode spec ? spec.deepCopy() : Trees.object();
        copy.remove(List.of("nodeSelector", "tolerations", "schedulingGates"));
        Trees.child(copy, "affinity").remove("nodeAffinity");
        for (String list : List.of("containers", "initContainers")) {
            Trees.objects(copy, list).forEach(container -> container.remove("resources"));
        }
        return copy;
    }

    private static void immutable(Field spec, JsonNode old, String name) {
        if (same(spec, old, name)) {
            return;
        }
        switch (name) {
            case "successPolicy" -> spec.at(name).invalidAs("SuccessPolicy", Field.IMMUTABLE);
            case "podFailurePolicy" -> spec.at(name).invalidAs("PodFailurePolicy", Field.IMMUTABLE);
            case "selector" -> SelectorRules.invalid(spec.at(name), Field.IMMUTABLE);
            case "template" -> spec.at(name).invalidAs("PodTemplateSpec", Field.IMMUTABLE);
            default -> spec.at(name).invalid(Field.IMMUTABLE);
        }
    }

    private static boolean same(Field spec, JsonNode old, String name) {
        return Semantic.equalIn("batch.v1.JobSpec", name, spec.value(), old);
    }

    private static void managedBy(Field name) {
        DomainPaths.validate(name);
        if (name.text().length() > MAX_MANAGED_BY_BYTES) {
            name.tooLong(MAX_MANAGED_BY_BYTES);
        }
    }

    static boolean isIndexed(Field spec) {
        return spec.at("completionMode").text().equals(INDEXED);
    }

    private static void indexed(Field spec) {
        Field completions = spec.at("completions");
        Field parallelism = spec.at("parallelism");
        Field failed = spec.at("maxFailedIndexes");
        if (!completions.set()) {
            completions.required("when completion mode is Indexed");
        }
        atMost(parallelism, MAX_PARALLELISM_OF_INDEXED, " when completion mode is Indexed");
        if (completions.set() && failed.value().asLong(-1) > completions.number()) {
            failed.invalid(failed.value(), "must be less than or equal to completions");
        }
        atMost(failed, MAX_FAILED_INDEXES, "");
        if (completions.number() > MANY_COMPLETIONS && spec.at("backoffLimitPerIndex").set()) {
            if (!failed.set()) {
                failed.required("must be specified when completions is above " + MANY_COMPLETIONS);
            }
            String when =
                    " when completions are above "
                            + MANY_COMPLETIONS
                            + " and used with backoff limit per index";
            atMost(parallelism, MAX_AT_MANY_COMPLETIONS, when);
            atMost(failed, MAX_AT_MANY_COMPLETIONS, when);
        }
    }

    static void atMost(Field number, long max, String why) {
        if (number.set() && number.number() > max) {
            number.invalid("must be less than or equal to " + max + why);
        }
    }

    /** Reports an error that shows no value, not even null. */
    static void invalidWithoutValue(Field field, String detail) {
        field.errors().add(new FieldError(FieldError.Type.INVALID, field.path(), null, detail));
    }

    private static void policies(Field spec) {
        boolean failurePolicy = spec.at("podFailurePolicy").set();
        if (failurePolicy) {
            JobPolicies.failure(spec);
        }
        Field success = spec.at("successPolicy");
        if (success.set() && isIndexed(spec)) {
            JobPolicies.success(spec);
        } else if (success.set()) {
            success.invalidAs("SuccessPolicy", "requires indexed completion mode");
        }
        spec.at("podReplacementPolicy")
                .optionalOneOf(failurePolicy ? List.of("Failed") : REPLACEMENTS);
    }

    private static void restartPolicy(Field spec) {
        Field policy = spec.at("template").at("spec").at("restartPolicy");
        if (policy.empty() || policy.text().equals("Always")) {
            policy.required("valid values: \"OnFailure\", \"Never\"");
        } else if (policy.text().equals("OnFailure") && spec.at("podFailurePolicy").set()) {
            policy.invalid("only \"Never\" is supported when podFailurePolicy is specified");
        } else {
            policy.optionalOneOf(List.of("OnFailure", "Never"));
        }
    }
}

package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a custom resource is ready. If it has conditions, {@code Ready} decides.
 * Otherwise its CRD and its model class show whether conditions may still come.
 *
 * @param definition the entry for the object's version in its CRD
 */
record CustomReadyCheck(Tree definition, Model model) {

    private static final String ANY_FIELDS = "x-kubernetes-preserve-unknown-fields";

    /** The caller's class for the object. */
    enum Model {
        GENERIC,
        WITH_CONDITIONS,
        WITHOUT_CONDITIONS;

        static Model of(KubernetesSerialization json, HasMetadata item) {
            if (item instanceof GenericKubernetesResource) {
                return GENERIC;
            }
            Object sample = Map.of("status", Map.of("conditions", List.of(Map.of())));
            try {
                return Tree.of(json, json.convertValue(sample, item.getClass()))
                                .has("status", "conditions")
                        ? WITH_CONDITIONS
                        : WITHOUT_CONDITIONS;
            } catch (RuntimeException e) {
                // Either the class refuses unknown fields, or it finds the sample incomplete.
                return String.valueOf(e.getMessage())
                                .matches("(?s)Unrecognized \\w+ \"conditions\".*")
                        ? WITHOUT_CONDITIONS
                        : WITH_CONDITIONS;
            }
        }
    }

    Readiness judge(Tree item) {
        if (!ReadyCheck.isAlive(item)) {
            return Readiness.UNREADY;
        }
        if (!keepsStatus()) {
            return Readiness.of(!dropsStatus());
        }
        return byGeneration(item)
                .and(
                        needsCondition(item)
                                ? Readiness.of(ReadyCheck.holds(item, "Ready"))
                                : byFields(item));
    }

    private Readiness byGeneration(Tree item) {
        long generation = ReadyCheck.generation(item);
        if (hasSubresource()) {
            return Readiness.of(!ReadyCheck.isOutdated(item, generation));
        }
        // Without the subresource, each write of the status makes a new generation. So a status
        // that is further behind may be outdated, or may have been written in several steps.
        return ReadyCheck.isOutdated(item, generation - 1) ? Readiness.UNCLEAR : Readiness.READY;
    }

    private Readiness byFields(Tree item) {
        boolean fromCreator = !hasSubresource() && ReadyCheck.generation(item) <= 1;
        if (fromCreator || !isWritten(item.at("status"))) {
            return Readiness.UNREADY;
        }
        return StatusFields.judge(item, schema().at("properties"))
                .orElse(expectsConditions() ? Readiness.UNCLEAR : Readiness.READY)
                .and(hasConditions(item) ? Readiness.UNCLEAR : Readiness.READY);
    }

    /** What an unready object lacks, for the message of a time-out. */
    String awaited(Tree item) {
        return needsCondition(item)
                ? "the condition Ready=True"
                : "a status from a controller that shows no error, unfinished work or unready replica";
    }

    /** Whether the CRD announces a status, but the server prunes all that is written to it. */
    boolean dropsStatus() {
        return !keepsStatus() && (hasSubresource() || schema().has());
    }

    private boolean keepsStatus() {
        return allowsAnyField()
                || !schema().map("properties").isEmpty()
                || !schema().text("type").matches("|object");
    }

    private boolean needsCondition(Tree item) {
        return switch (model) {
            case GENERIC -> hasConditions(item) || expectsConditions();
            case WITH_CONDITIONS -> hasConditions(item);
            case WITHOUT_CONDITIONS -> ReadyCheck.condition(item, "Ready").has();
        };
    }

    private static boolean hasConditions(Tree item) {
        return !item.list("status", "conditions").isEmpty();
    }

    private boolean expectsConditions() {
        return schema().has("properties", "conditions")
                || (allowsAnyField() && model != Model.WITHOUT_CONDITIONS);
    }

    /** The CRD's defaults don't count, because they need no controller. */
    private boolean isWritten(Tree status) {
        Tree schema = schema();
        if (!(status.value() instanceof Map)) {
            return status.has() && !status.equals(schema.at("default"));
        }
        return status.map().keySet().stream()
                .map(String::valueOf)
                .filter(key -> !expectsConditions() || !status.text(key).matches("|\\[]|\\{}"))
                .anyMatch(key ->
                        !status.at(key).equals(schema.at("default", key))
                                && !status.at(key).equals(schema.at("properties", key, "default")));
    }

    private boolean allowsAnyField() {
        return schema().has("additionalProperties")
                || (schema().has() ? schema() : definition.at("schema", "openAPIV3Schema"))
                        .has(ANY_FIELDS);
    }

    private boolean hasSubresource() {
        return definition.has("subresources", "status");
    }

    private Tree schema() {
        return definition.at("schema", "openAPIV3Schema", "properties", "status");
    }
}

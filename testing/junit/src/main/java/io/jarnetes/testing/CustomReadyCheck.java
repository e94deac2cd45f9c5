package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides whether a custom resource is ready. If it has conditions, {@code Ready} decides.
 * Otherwise its CRD and its model class show whether conditions may still come.
 *
 * @param definition the entry for the object's version in its CRD
 */
record CustomReadyCheck(Tree definition, Model model) {

    private static final String ANY_FIELDS = "x-kubernetes-preserve-unknown-fields";

    /** Operators have many more words for success than for work in progress and failure. */
    private static final String UNFINISHED =
            "(?is)(?!running|serving|listening|watching|streaming|replicating|monitoring|accepting)"
                    + "[a-z]+ing(?-i:([^A-Za-z]|[A-Z][a-z]).*)?"
                    + "|.*(pending|progress|fail|(?<!no)error|invalid|degraded).*"
                    + "|.*(reject|denied|timed?_?out|backoff|crash|abort|unschedulable|unreachable).*"
                    + "|(not(?!if)|un(known|ready|healthy|available|bound)).*|new|init|initial|queued";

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

    boolean isReady(Tree item) {
        if (!ReadyCheck.isAlive(item)) {
            return false;
        }
        if (!keepsStatus()) {
            return !dropsStatus();
        }
        // Without the subresource, writing the status makes a new generation. A status of the
        // first generation then comes from the object's creator.
        long generation = ReadyCheck.generation(item) - (hasSubresource() ? 0 : 1);
        if (needsCondition(item)) {
            return ReadyCheck.hasReadyCondition(item, generation);
        }
        Tree status = item.at("status");
        return generation > 0
                && isWritten(status)
                && !ReadyCheck.isBehind(status, generation)
                && !isUnfinished(status)
                && !deniesReadiness(item);
    }

    /** What an unready object lacks, for the message of a time-out. */
    String awaited(Tree item) {
        if (needsCondition(item)) {
            return "the condition Ready=True";
        }
        return expectsConditions()
                ? "the condition Ready=True, or success in the status field ready, phase or state"
                : "a status from a controller that shows no error or unfinished work";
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
        return !item.list("status", "conditions").isEmpty()
                || (model == Model.GENERIC && expectsConditions());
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
                .filter(key ->
                        !expectsConditions()
                                || (key.matches("ready|phase|state")
                                        && !status.text(key).isEmpty()))
                .anyMatch(key ->
                        !status.at(key).equals(schema.at("default", key))
                                && !status.at(key).equals(schema.at("properties", key, "default")));
    }

    private static boolean isUnfinished(Tree status) {
        return Stream.of(status, status.at("phase"), status.at("state"))
                        .anyMatch(part ->
                                part.value() instanceof String word && word.matches(UNFINISHED))
                || Stream.of("error", "errorMessage")
                        .anyMatch(key -> !status.text(key).matches("|false|0|\\{}|\\[]"));
    }

    private boolean deniesReadiness(Tree item) {
        if (!item.has("status", "ready")) {
            // Go leaves out a field that is false.
            return schema().has("properties", "ready");
        }
        String ready = item.text("status", "ready");
        return ready.matches("\\d+") && item.has("spec", "replicas")
                ? item.number("status", "ready") < item.number("spec", "replicas")
                : !ready.matches("(?i)true|yes|ready|[1-9]\\d*|(\\d+)/\\1");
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

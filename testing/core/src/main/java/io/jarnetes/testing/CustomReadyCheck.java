package io.jarnetes.testing;

import java.util.Map;

/**
 * Decides whether a custom resource is ready. If it has conditions, {@code Ready} decides.
 * Otherwise its {@link StatusFields} must say that it is.
 *
 * @param definition the entry for the object's version in its CRD
 * @param generic whether the caller has no class for it, and so waits for conditions wherever the
 *     CRD allows them
 */
record CustomReadyCheck(Tree definition, boolean generic) {

    private static final String ANY_FIELDS = "x-kubernetes-preserve-unknown-fields";

    boolean isReady(Tree item) {
        if (!ReadyCheck.isAlive(item)) {
            return false;
        }
        if (!keepsStatus()) {
            return !dropsStatus();
        }
        return !isOutdated(item)
                && (needsCondition(item) ? ReadyCheck.holds(item, "Ready") : hasReadyFields(item));
    }

    /** Without the subresource, the write of the status itself makes a new generation. */
    private boolean isOutdated(Tree item) {
        return ReadyCheck.isOutdated(
                item, ReadyCheck.generation(item) - (hasSubresource() ? 0 : 1));
    }

    private boolean hasReadyFields(Tree item) {
        boolean fromCreator = !hasSubresource() && ReadyCheck.generation(item) <= 1;
        return !fromCreator
                && isWritten(item.at("status"))
                && StatusFields.showReady(item, schema().at("properties"));
    }

    /** What an unready object lacks, for the message of a time-out. */
    String awaited(Tree item) {
        if (isOutdated(item)) {
            return "a newer observedGeneration";
        }
        return needsCondition(item)
                ? "the condition Ready=True"
                : "a status from a controller that says it is ready, such as the phase Ready or"
                        + " ready: true, and has no other state, error or unready replica";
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
        return !item.list("status", "conditions").isEmpty() || (generic && expectsConditions());
    }

    private boolean expectsConditions() {
        return schema().has("properties", "conditions") || allowsAnyField();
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

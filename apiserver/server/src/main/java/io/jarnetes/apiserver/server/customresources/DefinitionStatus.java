package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema;
import io.jarnetes.apiserver.server.registry.apiextensions.ApiApproval;
import io.jarnetes.kubemodel.Trees;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides the status of a CustomResourceDefinition: which of its names are free within their group,
 * and whether it may be served.
 */
final class DefinitionStatus {

    private static final List<String> RESOURCE_NAMES = List.of("plural", "singular");
    private static final List<String> KIND_NAMES = List.of("kind", "listKind");

    private DefinitionStatus() {}

    static boolean has(ObjectNode definition, String condition) {
        return definition
                .path("status")
                .path("conditions")
                .valueStream()
                .anyMatch(each ->
                        each.path("type").asString("").equals(condition)
                                && each.path("status").asString("").equals("True"));
    }

    /** Whether the status already says what {@link #accept} would write. */
    static boolean settled(ObjectNode definition) {
        return has(definition, "Established")
                && has(definition, "NamesAccepted")
                && definition
                        .path("spec")
                        .path("names")
                        .equals(definition.path("status").path("acceptedNames"));
    }

    /**
     * Writes acceptedNames and conditions.
     *
     * @param others the other definitions, whose accepted names are taken
     */
    static void accept(ObjectNode definition, Collection<ObjectNode> others, String now) {
        Set<String> resources = new HashSet<>();
        Set<String> kinds = new HashSet<>();
        String group = definition.path("spec").path("group").asString("");
        for (ObjectNode other : others) {
            if (other.path("spec").path("group").asString("").equals(group)) {
                JsonNode names = other.path("status").path("acceptedNames");
                RESOURCE_NAMES.forEach(name -> resources.add(names.path(name).asString("")));
                resources.addAll(StructuralSchema.texts(names.path("shortNames")));
                KIND_NAMES.forEach(name -> kinds.add(names.path(name).asString("")));
            }
        }
        ObjectNode status = Trees.child(definition, "status");
        ObjectNode wanted = Trees.child(Trees.child(definition, "spec"), "names");
        ObjectNode accepted = Trees.child(status, "acceptedNames");
        Set<String[]> conflicts = new LinkedHashSet<>();
        BiConsumer<String, Set<String>> claim =
                (name, taken) -> {
                    String text = wanted.path(name).asString("");
                    if (taken.contains(text)) {
                        String reason = Character.toUpperCase(name.charAt(0)) + name.substring(1);
                        conflicts.add(new String[] {reason + "Conflict", quoted(text)});
                    } else {
                        accepted.put(name, text);
                    }
                };
        RESOURCE_NAMES.forEach(name -> claim.accept(name, resources));
        List<String> shortNames = StructuralSchema.texts(wanted.path("shortNames"));
        List<String> taken = shortNames.stream().filter(resources::contains).toList();
        if (taken.isEmpty()) {
            Meta.copyField(wanted, accepted, "shortNames");
        } else {
            conflicts.add(
                    new String[] {
                        "ShortNamesConflict",
                        Aggregate.text(taken.stream().map(DefinitionStatus::quoted).toList())
                    });
        }
        KIND_NAMES.forEach(name -> claim.accept(name, kinds));
        Meta.copyField(wanted, accepted, "categories");
        conditions(definition, conflicts, now);
        ApiApproval approval = ApiApproval.of(definition);
        if (approval != null) {
            condition(
                    definition,
                    "KubernetesAPIApprovalPolicyConformant",
                    approval.approved(),
                    new String[] {approval.reason(), approval.message()},
                    now);
        }
    }

    /** Notes that the instances of a definition are being deleted. */
    static void deleting(ObjectNode definition, String now) {
        condition(
                definition,
                "Terminating",
                true,
                new String[] {
                    "InstanceDeletionInProgress", "CustomResource deletion is in progress"
                },
                now);
    }

    private static String quoted(String name) {
        return '"' + name + "\" is already in use";
    }

    /** A resource that is established stays so, even if its names conflict later. */
    private static void conditions(ObjectNode definition, Set<String[]> conflicts, String now) {
        boolean established = has(definition, "Established");
        String[] last = {"NoConflicts", "no conflicts found"};
        for (String[] conflict : conflicts) {
            last = conflict;
        }
        condition(definition, "NamesAccepted", conflicts.isEmpty(), last, now);
        if (!established) {
            condition(
                    definition,
                    "Established",
                    conflicts.isEmpty(),
                    conflicts.isEmpty()
                            ? new String[] {
                                "InitialNamesAccepted", "the initial names have been accepted"
                            }
                            : new String[] {"NotAccepted", "not all names are accepted"},
                    now);
        }
    }

    private static void condition(
            ObjectNode definition, String type, boolean holds, String[] why, String now) {
        ObjectNode status = Trees.child(definition, "status");
        ArrayNode conditions =
                status.get("conditions") instanceof ArrayNode present
                        ? present
                        : status.putArray("conditions");
        ObjectNode condition = null;
        for (JsonNode each : conditions) {
            if (each.path("type").asString("").equals(type)) {
                condition = (ObjectNode) each;
            }
        }
        String value = holds ? "True" : "False";
        if (condition == null) {
            condition = conditions.addObject().put("type", type);
        }
        if (!condition.path("status").asString("").equals(value)) {
            condition.put("status", value).put("lastTransitionTime", now);
        }
        condition.put("reason", why[0]).put("message", why[1]);
    }
}

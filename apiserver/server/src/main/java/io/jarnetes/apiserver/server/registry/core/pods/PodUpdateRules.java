package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks which fields of a pod's spec an update changes, and how. */
final class PodUpdateRules {

    private static final List<String> CONTAINERS = List.of("containers", "initContainers");

    private PodUpdateRules() {}

    static void validate(Field spec, JsonNode old) {
        for (String list : CONTAINERS) {
            if (!sameContainers(spec.at(list), old.path(list))) {
                return;
            }
        }
        if (!deadline(spec.at("activeDeadlineSeconds"), old.path("activeDeadlineSeconds"))) {
            return;
        }
        tolerations(spec.at("tolerations"), old.path("tolerations"));
        gates(spec.at("schedulingGates"), old.path("schedulingGates"));
        if (isGated(old)) {
            nodeSelector(spec.at("nodeSelector"), old.path("nodeSelector"));
            nodeAffinity(requiredTerms(spec), requiredTerms(spec.holding(old)).value());
        }
        ObjectNode before = copy(old);
        ObjectNode now = withoutAllowedChanges(spec.value(), before);
        if (!Semantic.equal("core.v1.PodSpec", now, before)) {
            spec.forbidden(
                    "pod updates may not change fields other than"
                            + " `spec.containers[*].image`,`spec.initContainers[*].image`,"
                            + "`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to"
                            + " existing tolerations),`spec.terminationGracePeriodSeconds` (allow"
                            + " it to be set to 1 if it was previously negative)\n"
                            + InternalForm.diff("PodSpec", before, now));
        }
    }

    /** A gated pod hasn't been scheduled yet, so its choice of nodes can still be narrowed. */
    private static boolean isGated(JsonNode spec) {
        return !spec.path("schedulingGates").isEmpty();
    }

    /** Checks the images; false if containers were added or removed. */
    private static boolean sameContainers(Field containers, JsonNode old) {
        if (containers.size() != old.size()) {
            containers.forbidden("pod updates may not add or remove containers");
            return false;
        }
        for (Field container : containers.items()) {
            container.at("image").needed();
            ContainerRules.trimmed(container.at("image"));
        }
        return true;
    }

    /** Checks that a deadline only gets shorter; false if the new one is invalid. */
    private static boolean deadline(Field seconds, JsonNode old) {
        if (!seconds.set()) {
            if (old.isNumber()) {
                seconds.invalid("must not update from a positive integer to nil value");
            }
            return true;
        }
        if (seconds.number() < 0 || seconds.number() > Integer.MAX_VALUE) {
            seconds.invalid(NameRules.range(0, Integer.MAX_VALUE));
            return false;
        }
        if (old.isNumber() && old.asLong() < seconds.number()) {
            seconds.invalid("must be less than or equal to previous value");
            return false;
        }
        return true;
    }

    private static void tolerations(Field tolerations, JsonNode old) {
        for (JsonNode before : old) {
            boolean kept = false;
            for (JsonNode each : tolerations.value()) {
                kept |= Semantic.equal("core.v1.Toleration", timeless(each), timeless(before));
            }
            if (!kept) {
                tolerations.forbidden(
                        "existing toleration can not be modified except its tolerationSeconds");
                return;
            }
        }
    }

    private static JsonNode timeless(JsonNode toleration) {
        return copy(toleration).without("tolerationSeconds");
    }

    private static void gates(Field gates, JsonNode old) {
        Set<String> known = new HashSet<>(Trees.all(old, each -> Trees.text(each, "name")));
        for (Field gate : gates.items()) {
            Field name = gate.at("name");
            if (!known.contains(name.text())) {
                name.forbidden(
                        "only deletion is allowed, but found new scheduling gate '"
                                + name.text()
                                + "'");
            }
        }
    }

    private static void nodeSelector(Field selector, JsonNode old) {
        if (!Trees.map(selector.value()).entrySet().containsAll(Trees.map(old).entrySet())) {
            selector.invalid(
                    "only additions to spec.nodeSelector are allowed (no mutations or deletions)");
        }
    }

    private static Field requiredTerms(Field spec) {
        Field affinity = spec.at("affinity").at("nodeAffinity");
        return affinity.at(SchedulingRules.REQUIRED).at("nodeSelectorTerms");
    }

    /** A node has to match only one term, so none can be added. */
    private static void nodeAffinity(Field terms, JsonNode old) {
        String type = "NodeSelectorTerm";
        if (!old.isEmpty() && old.size() != terms.size()) {
            terms.invalidAs(
                    type, "no additions/deletions to non-empty NodeSelectorTerms list are allowed");
            return;
        }
        for (int i = 0; i < old.size(); i++) {
            Field term = terms.item(i);
            if (!narrows(term.value(), old.get(i))) {
                term.invalidAs(type, "only additions are allowed (no mutations or deletions)");
            }
        }
    }

    private static boolean narrows(JsonNode term, JsonNode old) {
        for (String list : List.of("matchExpressions", "matchFields")) {
            for (int i = 0; i < old.path(list).size(); i++) {
                if (!Semantic.equal(
                        "core.v1.NodeSelectorRequirement",
                        old.path(list).path(i),
                        term.path(list).path(i))) {
                    return false;
                }
            }
        }
        // An empty term matches no node, so any requirement would widen it.
        return !old.isEmpty() || Semantic.equal("core.v1.NodeSelectorTerm", old, term);
    }

    /** A copy of a spec with the old values in all fields that the rules above have checked. */
    private static ObjectNode withoutAllowedChanges(JsonNode spec, ObjectNode old) {
        ObjectNode copy = copy(spec);
        for (String list : CONTAINERS) {
            for (int i = 0; i < old.path(list).size(); i++) {
                if (copy.path(list).path(i) instanceof ObjectNode now
                        && old.path(list).path(i) instanceof ObjectNode before) {
                    Meta.copyField(before, now, "image");
                }
            }
        }
        if (isGated(old)) {
            Meta.copyField(old, copy, "nodeSelector");
            ObjectNode affinity = Trees.child(copy, "affinity");
            Meta.copyField(copy(old.path("affinity")), affinity, "nodeAffinity");
            if (affinity.isEmpty() && !old.has("affinity")) {
                copy.remove("affinity");
            }
        }
        String grace = "terminationGracePeriodSeconds";
        if (old.path(grace).asLong(0) < 0 && copy.path(grace).asLong(0) == 1) {
            Meta.copyField(old, copy, grace);
        }
        for (String name : List.of("activeDeadlineSeconds", "tolerations", "schedulingGates")) {
            Meta.copyField(old, copy, name);
        }
        return copy;
    }

    private static ObjectNode copy(JsonNode struct) {
        return struct instanceof ObjectNode object ? object.deepCopy() : Trees.object();
    }
}

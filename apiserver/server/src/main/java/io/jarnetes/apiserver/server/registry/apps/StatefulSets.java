package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.ReplicaCounters;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.core.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.core.volumes.PersistentVolumeClaims;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** StatefulSets: numbered Pods, each with its own host name and PVCs. */
public final class StatefulSets implements Strategy {

    public static final Declaration KIND =
            Declaration.of("apps", "statefulsets")
                    .names(NameRule.LABEL)
                    .generation(Generation.SPEC)
                    .podSpec("spec.template.spec")
                    .strategy(with -> new StatefulSets(new PodRules(with.allowPrivileged())));

    private static final List<String> COUNTERS =
            List.of(
                    "replicas",
                    "readyReplicas",
                    "currentReplicas",
                    "updatedReplicas",
                    "availableReplicas",
                    "observedGeneration",
                    "collisionCount");

    private final PodRules pods;

    private StatefulSets(PodRules pods) {
        this.pods = pods;
    }

    @Override
    public void validate(Field set) {
        validateSpec(set.at("spec"), true);
    }

    /**
     * @param isNew the claims' templates can't change later, so they are only checked then
     */
    private void validateSpec(Field spec, boolean isNew) {
        Field management = spec.at("podManagementPolicy");
        switch (management.text()) {
            case "" -> management.required("");
            case "OrderedReady", "Parallel" -> {}
            default -> management.invalid("must be 'OrderedReady' or 'Parallel'");
        }
        updateStrategy(spec.at("updateStrategy"));
        spec.at("persistentVolumeClaimRetentionPolicy").whenSet(StatefulSets::retention);
        List<Field> claims = spec.at("volumeClaimTemplates").items();
        if (isNew) {
            claims.forEach(claim -> PersistentVolumeClaims.claimSpec(claim.at("spec")));
        }
        spec.at("replicas").nonNegative();
        spec.at("minReadySeconds").nonNegative();
        spec.at("ordinals").at("start").nonNegative();
        spec.at("serviceName").unlessEmpty(NameRules::dns1123Label);
        WorkloadRules.requiredSelector(spec.at("selector"), "statefulset");
        if (WorkloadRules.compareLabels(spec)) {
            WorkloadRules.template(withClaims(spec.at("template"), claims), pods, "StatefulSet");
        } else {
            SelectorRules.invalid(spec.at("selector"), "");
        }
    }

    private static void updateStrategy(Field strategy) {
        Field rolling = strategy.at("rollingUpdate");
        switch (strategy.at("type").text()) {
            case "" -> strategy.required("");
            case "OnDelete" -> {
                if (rolling.set()) {
                    rolling.invalidAs(
                            "RollingUpdateStatefulSetStrategy",
                            "only allowed for updateStrategy 'RollingUpdate'");
                }
            }
            case "RollingUpdate" -> {
                rolling.at("partition").nonNegative();
                rolling.at("maxUnavailable").whenSet(StatefulSets::maxUnavailable);
            }
            default ->
                    strategy.invalidAs(
                            "StatefulSetUpdateStrategy", "must be 'RollingUpdate' or 'OnDelete'");
        }
    }

    private static void maxUnavailable(Field unavailable) {
        IntOrPercentRules.wellFormed(unavailable);
        if (IntOrPercentRules.isZero(unavailable)) {
            unavailable.invalid("cannot be 0");
        }
        IntOrPercentRules.atMostAll(unavailable);
    }

    private static void retention(Field policy) {
        for (String when : List.of("whenDeleted", "whenScaled")) {
            policy.at(when).alwaysOneOf(List.of("Retain", "Delete"));
        }
    }

    /**
     * The template as its pods will have it: the controller sets their host names, and mounts the
     * claims instead of volumes with the same names.
     */
    private static Field withClaims(Field template, List<Field> claims) {
        ObjectNode copy = copy(template.value());
        ObjectNode pod = Trees.child(copy, "spec").remove(List.of("subdomain", "hostname"));
        List<String> names =
                claims.stream().map(claim -> Trees.name(claim.value())).distinct().toList();
        ArrayNode volumes = pod.putArray("volumes");
        for (String name : names) {
            ObjectNode volume = volumes.addObject().put("name", name);
            volume.putObject("persistentVolumeClaim").put("claimName", name);
        }
        Set<String> replaced = Set.copyOf(names);
        for (Field volume : template.at("spec").at("volumes").items()) {
            if (!replaced.contains(volume.at("name").text())) {
                volumes.add(volume.value());
            }
        }
        return template.holding(copy);
    }

    private static ObjectNode copy(JsonNode struct) {
        return struct instanceof ObjectNode object ? object.deepCopy() : Trees.object();
    }

    @Override
    public void validateUpdate(Field set, ObjectNode old) {
        Field spec = set.at("spec");
        validateSpec(spec, false);
        JsonNode before = old.path("spec");
        if (!Semantic.equalIn("apps.v1.StatefulSetSpec", "selector", spec.value(), before)) {
            SelectorRules.invalid(spec.at("selector"), Field.IMMUTABLE);
        }
        String claims = "volumeClaimTemplates";
        if (!Semantic.equalIn("apps.v1.StatefulSetSpec", claims, spec.value(), before)) {
            spec.at(claims).invalidAs("PersistentVolumeClaim", Field.IMMUTABLE);
        }
        spec.at("serviceName").unchanged(before.path("serviceName"));
        spec.at("podManagementPolicy").unchanged(before.path("podManagementPolicy"));
    }

    @Override
    public void validateStatusUpdate(Field set, ObjectNode old) {
        List<String> parts =
                List.of("readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas");
        ReplicaCounters.validate(set.at("status"), COUNTERS, parts, "status.readyReplicas");
        WorkloadRules.collisionCount(set.at("status"), old);
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WorkloadWarnings.statefulSet(object, old);
    }
}

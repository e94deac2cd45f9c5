package io.jarnetes.scheduler;

import io.jarnetes.kubemodel.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Which plugins a profile uses. An extension point's own lists take precedence over {@code
 * multiPoint}, and within each, {@code enabled} over {@code disabled}.
 *
 * @param plugins the field of that name
 */
record PluginSelection(JsonNode plugins) {
    /** Upstream's default plugins, including those that do nothing here. */
    static final Set<String> KNOWN =
            Set.of(
                    "DefaultBinder",
                    "DefaultPreemption",
                    "DynamicResources",
                    "ImageLocality",
                    "InterPodAffinity",
                    "NodeAffinity",
                    "NodeDeclaredFeatures",
                    "NodeName",
                    "NodePorts",
                    "NodeResourcesBalancedAllocation",
                    "NodeResourcesFit",
                    "NodeUnschedulable",
                    "NodeVolumeLimits",
                    "PodTopologySpread",
                    "PrioritySort",
                    "SchedulingGates",
                    "TaintToleration",
                    "VolumeBinding",
                    "VolumeRestrictions",
                    "VolumeZone");

    boolean isOn(String plugin, String point) {
        for (String where : List.of(point, "multiPoint")) {
            if (lists(where, "enabled", plugin)) {
                return true;
            }
            if (lists(where, "disabled", plugin) || lists(where, "disabled", "*")) {
                return false;
            }
        }
        return true;
    }

    private boolean lists(String point, String list, String plugin) {
        return Trees.items(plugins, point, list).stream()
                .anyMatch(each -> Trees.scalar(each, "name").equals(plugin));
    }

    Set<String> disabled(String point) {
        return KNOWN.stream().filter(plugin -> !isOn(plugin, point)).collect(Collectors.toSet());
    }

    /** The weights of the scores that are listed as enabled; 1 where none is given. */
    Map<String, Integer> weights() {
        Map<String, Integer> weights = new HashMap<>();
        for (String point : List.of("multiPoint", "score")) {
            for (JsonNode each : Trees.items(plugins, point, "enabled")) {
                weights.put(
                        Trees.scalar(each, "name"), Math.max(1, Trees.integer(each, 1, "weight")));
            }
        }
        weights.keySet().removeAll(disabled("score"));
        return weights;
    }
}

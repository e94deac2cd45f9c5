package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.TopologySpreadConstraint;
import io.jarnetes.scheduler.framework.Profile;
import io.jarnetes.scheduler.framework.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The arguments of a profile's plugins, {@code pluginConfig} in a configuration file.
 *
 * @param fit of NodeResourcesFit
 * @param balanced the resources that NodeResourcesBalancedAllocation compares, by name
 * @param hardPodAffinityWeight of InterPodAffinity
 * @param ignorePreferred whether InterPodAffinity ignores preferences of running pods for pods
 *     without preferences
 * @param spread of PodTopologySpread
 * @param addedAffinity of NodeAffinity: applies to all pods in addition to their own
 * @param storage how VolumeBinding scores the used share of volumes and free storage
 * @param limits of VolumeBinding and DefaultPreemption
 */
public record PluginArguments(
        Fit fit,
        List<String> balanced,
        int hardPodAffinityWeight,
        boolean ignorePreferred,
        Spread spread,
        JsonNode addedAffinity,
        Shape storage,
        Profile.Limits limits) {

    public static final PluginArguments DEFAULT = of(Trees.array());

    /**
     * @param most whether to prefer full nodes over empty ones
     * @param resources the resources that are scored, with their weights
     * @param shape of RequestedToCapacityRatio; empty for the other strategies
     * @param ignored extended resources that aren't checked, by name
     * @param ignoredGroups the same, by the part of the name before the slash
     */
    record Fit(
            boolean most,
            Map<String, Integer> resources,
            Shape shape,
            Set<String> ignored,
            Set<String> ignoredGroups) {

        boolean ignores(String resource) {
            int slash = resource.indexOf('/');
            return slash > 0
                    && (ignored.contains(resource)
                            || ignoredGroups.contains(resource.substring(0, slash)));
        }
    }

    /**
     * The constraints for pods without any of their own.
     *
     * @param system whether upstream's defaults apply instead of the list
     */
    record Spread(boolean system, List<TopologySpreadConstraint> constraints) {}

    /**
     * @param configs the entries of {@code pluginConfig}
     */
    public static PluginArguments of(JsonNode configs) {
        Map<String, JsonNode> byPlugin = new HashMap<>();
        configs.forEach(one -> byPlugin.put(Trees.scalar(one, "name"), one.path("args")));
        JsonNode none = Trees.object();
        JsonNode affinity = byPlugin.getOrDefault("InterPodAffinity", none);
        JsonNode spread = byPlugin.getOrDefault("PodTopologySpread", none);
        JsonNode balance = byPlugin.getOrDefault("NodeResourcesBalancedAllocation", none);
        JsonNode binding = byPlugin.getOrDefault("VolumeBinding", none);
        List<String> balanced = new ArrayList<>();
        balance.path("resources").forEach(one -> balanced.add(Trees.scalar(one, "name")));
        List<TopologySpreadConstraint> constraints =
                Trees.all(spread.path("defaultConstraints"), TopologySpreadConstraint::new);
        return new PluginArguments(
                fit(byPlugin.getOrDefault("NodeResourcesFit", none)),
                balanced.isEmpty() ? List.of(Resources.CPU, Resources.MEMORY) : balanced,
                Trees.integer(affinity, 1, "hardPodAffinityWeight"),
                Trees.flag(affinity, "ignorePreferredTermsOfExistingPods"),
                new Spread(!Trees.scalar(spread, "defaultingType").equals("List"), constraints),
                byPlugin.getOrDefault("NodeAffinity", none).path("addedAffinity"),
                binding.path("shape").isEmpty()
                        ? Shape.PREFER_FREE
                        : Shape.of(binding.path("shape")),
                limits(binding, byPlugin.getOrDefault("DefaultPreemption", none)));
    }

    /** The same, but no node is a candidate for preemption. */
    public PluginArguments withoutPreemption() {
        return new PluginArguments(
                fit,
                balanced,
                hardPodAffinityWeight,
                ignorePreferred,
                spread,
                addedAffinity,
                storage,
                new Profile.Limits(limits.binding(), 0, 0));
    }

    private static Profile.Limits limits(JsonNode binding, JsonNode preemption) {
        return new Profile.Limits(
                Duration.ofSeconds(Trees.integer(binding, 600, "bindTimeoutSeconds")),
                Trees.integer(preemption, 10, "minCandidateNodesPercentage"),
                Trees.integer(preemption, 100, "minCandidateNodesAbsolute"));
    }

    private static Fit fit(JsonNode args) {
        JsonNode strategy = args.path("scoringStrategy");
        Map<String, Integer> resources = new HashMap<>();
        for (JsonNode one : strategy.path("resources")) {
            resources.put(Trees.scalar(one, "name"), Math.max(1, Trees.integer(one, 1, "weight")));
        }
        Shape shape =
                Trees.scalar(strategy, "type").equals("RequestedToCapacityRatio")
                        ? Shape.of(Trees.at(strategy, "requestedToCapacityRatio", "shape"))
                        : Shape.NONE;
        return new Fit(
                Trees.scalar(strategy, "type").equals("MostAllocated"),
                resources.isEmpty()
                        ? Map.of(Resources.CPU, 1, Resources.MEMORY, 1)
                        : Map.copyOf(resources),
                shape,
                new HashSet<>(Trees.texts(args, "ignoredResources")),
                new HashSet<>(Trees.texts(args, "ignoredResourceGroups")));
    }
}

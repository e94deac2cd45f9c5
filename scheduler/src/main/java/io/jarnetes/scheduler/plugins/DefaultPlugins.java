package io.jarnetes.scheduler.plugins;

import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.Profile;
import io.jarnetes.scheduler.framework.ScorePlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds profiles from upstream's default plugins. */
public final class DefaultPlugins {

    public static final String SCHEDULER_NAME = "default-scheduler";

    private DefaultPlugins() {}

    /** The filters that exist here, in upstream's order. */
    private static List<FilterPlugin> filters(PluginArguments arguments) {
        return List.of(
                NodeFilters.nodeUnschedulable(),
                NodeFilters.nodeName(),
                NodeFilters.taintToleration(),
                new NodeAffinity(arguments.addedAffinity()),
                NodeFilters.nodePorts(),
                NodeFilters.nodeResourcesFit(arguments.fit()),
                new VolumeRestrictions(),
                new NodeVolumeLimits(),
                new VolumeBinding(),
                new VolumeZone(),
                new PodTopologySpread(arguments.spread()),
                new InterPodAffinity(
                        arguments.hardPodAffinityWeight(), arguments.ignorePreferred()));
    }

    private static List<Profile.Weighted> scores(PluginArguments arguments) {
        return List.of(
                weighted(new NodeScores.TaintTolerationScore("TaintToleration"), 3),
                weighted(new NodeAffinity(arguments.addedAffinity()), 2),
                weighted(new NodeScores.Allocated("NodeResourcesFit", arguments.fit()), 1),
                weighted(new StorageCapacityScore("VolumeBinding", arguments.storage()), 1),
                weighted(new PodTopologySpread(arguments.spread()), 2),
                weighted(
                        new InterPodAffinity(
                                arguments.hardPodAffinityWeight(), arguments.ignorePreferred()),
                        2),
                weighted(
                        new NodeScores.BalancedAllocation(
                                "NodeResourcesBalancedAllocation", arguments.balanced()),
                        1),
                weighted(new NodeScores.ImageLocality("ImageLocality"), 1));
    }

    private static Profile.Weighted weighted(ScorePlugin plugin, int weight) {
        return new Profile.Weighted(plugin, weight);
    }

    public static Profile profile() {
        return profile(SCHEDULER_NAME, Set.of(), Set.of(), Map.of(), PluginArguments.DEFAULT, 0);
    }

    /**
     * @param withoutFilters names of disabled filters; {@code *} means all
     * @param withoutScores names of disabled scores; {@code *} means all
     * @param weights weights that differ from the default, by plugin
     */
    public static Profile profile(
            String schedulerName,
            Set<String> withoutFilters,
            Set<String> withoutScores,
            Map<String, Integer> weights,
            PluginArguments arguments,
            int percentageOfNodes) {
        List<FilterPlugin> filters = new ArrayList<>();
        for (FilterPlugin filter : filters(arguments)) {
            if (!withoutFilters.contains("*") && !withoutFilters.contains(filter.name())) {
                filters.add(filter);
            }
        }
        List<Profile.Weighted> scores = new ArrayList<>();
        for (Profile.Weighted score : scores(arguments)) {
            String name = score.plugin().name();
            Integer weight = weights.get(name);
            boolean off = withoutScores.contains("*") || withoutScores.contains(name);
            if (!off || weight != null) {
                scores.add(weight == null ? score : weighted(score.plugin(), weight));
            }
        }
        return new Profile(schedulerName, filters, scores, percentageOfNodes, arguments.limits());
    }
}

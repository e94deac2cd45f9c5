package io.jarnetes.scheduler;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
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
    /** Upstream's default plugins and their extension points, even those that do nothing here. */
    private static final Map<String, List<String>> POINTS =
            """
            DefaultBinder bind
            DefaultPreemption preEnqueue postFilter podGroupPostFilter
            DynamicResources preEnqueue preFilter filter postFilter score reserve preBind podGroupPostFilter
            ImageLocality score
            InterPodAffinity preFilter filter preScore score
            NodeAffinity preFilter filter preScore score
            NodeDeclaredFeatures preFilter filter
            NodeName preFilter filter
            NodePorts preFilter filter
            NodeResourcesBalancedAllocation preScore score
            NodeResourcesFit preFilter filter preScore score placementScore
            NodeUnschedulable preFilter filter
            NodeVolumeLimits preFilter filter
            PodTopologySpread preFilter filter preScore score
            PrioritySort queueSort
            SchedulingGates preEnqueue
            TaintToleration preFilter filter preScore score
            VolumeBinding preFilter filter preScore score reserve preBind
            VolumeRestrictions preFilter filter
            VolumeZone preFilter filter
            """
                    .lines()
                    .map(line -> List.of(line.split(" ")))
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    List::getFirst, words -> words.subList(1, words.size())));

    static final Set<String> KNOWN = POINTS.keySet();

    /** A step that can't be left out here while the plugin's main step runs. */
    private record Step(String plugin, String point, String main) {}

    private static final List<Step> INSEPARABLE =
            List.of(
                    new Step("InterPodAffinity", "preFilter", "filter"),
                    new Step("NodePorts", "preFilter", "filter"),
                    new Step("NodeResourcesFit", "preFilter", "filter"),
                    new Step("PodTopologySpread", "preFilter", "filter"),
                    new Step("VolumeBinding", "preFilter", "filter"),
                    new Step("VolumeBinding", "reserve", "filter"),
                    new Step("VolumeBinding", "preBind", "filter"),
                    new Step("VolumeRestrictions", "preFilter", "filter"),
                    new Step("InterPodAffinity", "preScore", "score"),
                    new Step("PodTopologySpread", "preScore", "score"),
                    new Step("TaintToleration", "preScore", "score"));

    /**
     * Messages about plugins that are enabled where they can't run, or disabled where they must.
     */
    List<String> errors(String scheduler) {
        List<String> errors = new ArrayList<>();
        String prefix =
                "initializing profiles: creating profile for scheduler name " + scheduler + ": ";
        String profile = "for profile with scheduler name " + GoQuote.of(scheduler);
        for (String point : plugins.propertyNames()) {
            for (JsonNode each : Trees.items(plugins, point, "enabled")) {
                String name = Trees.scalar(each, "name");
                List<String> points = POINTS.get(name);
                if (points != null && !points.contains(point) && !point.equals("multiPoint")) {
                    errors.add(
                            "%splugin \"%s\" does not extend %c%sPlugin plugin"
                                    .formatted(
                                            prefix,
                                            name,
                                            Character.toUpperCase(point.charAt(0)),
                                            point.substring(1)));
                }
            }
        }
        if (!isOn("PrioritySort", "queueSort")) {
            errors.add(prefix + "only one queue sort plugin required " + profile + ", but got 0");
        } else if (!isOn("DefaultBinder", "bind")) {
            errors.add(prefix + "at least one bind plugin is needed " + profile);
        }
        // A profile that lists its plugins may forget this one. The API server binds no gated Pod.
        if (!isOn("SchedulingGates", "preEnqueue") && !lists("multiPoint", "disabled", "*")) {
            errors.add(
                    prefix
                            + "disabling SchedulingGates is not supported yet by Jarnetes; leave it enabled");
        }
        for (Step step : INSEPARABLE) {
            if (isOn(step.plugin, step.main) && !isOn(step.plugin, step.point)) {
                errors.add(
                        prefix
                                + "%s needs its step %s; enable it there, or disable it at %s too"
                                        .formatted(step.plugin, step.point, step.main));
            }
        }
        return errors;
    }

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

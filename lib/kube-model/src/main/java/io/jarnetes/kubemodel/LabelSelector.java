package io.jarnetes.kubemodel;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Selects objects by their labels.
 *
 * @param requirements an object must meet all of them; an empty list selects everything
 * @param nothing whether no object is selected, whatever its labels
 */
public record LabelSelector(List<Requirement> requirements, boolean nothing) {

    public static final LabelSelector EVERYTHING = new LabelSelector(List.of(), false);

    /** The meaning of a missing selector, and of one that upstream couldn't read. */
    public static final LabelSelector NOTHING = new LabelSelector(List.of(), true);

    public LabelSelector {
        requirements = List.copyOf(requirements);
    }

    public LabelSelector(List<Requirement> requirements) {
        this(requirements, false);
    }

    /** A metav1.LabelSelector: a missing one selects nothing, an empty one everything. */
    public static LabelSelector of(JsonNode selector) {
        if (!selector.isObject()) {
            return NOTHING;
        }
        List<Requirement> all = ofMap(Trees.map(selector, "matchLabels"));
        for (JsonNode expression : selector.path("matchExpressions")) {
            Requirement requirement = Requirement.of(expression);
            if (requirement == null || requirement.operator().comparesNumbers()) {
                return NOTHING;
            }
            all.add(requirement);
        }
        return new LabelSelector(all);
    }

    /** A map of labels, as Services and nodeSelector have it; an empty one selects everything. */
    public static LabelSelector ofLabels(JsonNode labels) {
        return new LabelSelector(ofMap(Trees.map(labels)));
    }

    /** Selects what this selector does, but only if it has these labels too. */
    public LabelSelector and(Map<String, String> labels) {
        List<Requirement> all = ofMap(labels);
        all.addAll(requirements);
        return new LabelSelector(all, nothing);
    }

    private static List<Requirement> ofMap(Map<String, String> labels) {
        List<Requirement> all = new ArrayList<>();
        labels.forEach((key, value) ->
                all.add(new Requirement(key, Requirement.Operator.EQUALS, List.of(value))));
        return all;
    }

    /** Whether it selects all objects. */
    public boolean isEverything() {
        return !nothing && requirements.isEmpty();
    }

    public boolean matches(Map<String, String> labels) {
        if (nothing) {
            return false;
        }
        for (Requirement requirement : requirements) {
            if (!requirement.accepts(labels.get(requirement.key()))) {
                return false;
            }
        }
        return true;
    }

    /** Whether it selects the object; reads no more of its labels than it has to. */
    public boolean matches(KubeObject object) {
        if (nothing) {
            return false;
        }
        if (requirements.isEmpty()) {
            return true;
        }
        JsonNode labels = object.at("metadata", "labels");
        for (Requirement requirement : requirements) {
            JsonNode label = labels.get(requirement.key());
            if (!requirement.accepts(label == null ? null : Trees.text(label))) {
                return false;
            }
        }
        return true;
    }

    /** Upstream's text of a selector, sorted by key: {@code app=web,tier in (a,b),!old}. */
    @Override
    public String toString() {
        return requirements.stream()
                .sorted(Comparator.comparing(Requirement::key))
                .map(Requirement::toString)
                .collect(Collectors.joining(","));
    }

    /** A metav1.LabelSelector as Go prints the struct into messages. */
    public static String goText(JsonNode selector) {
        StringBuilder text = new StringBuilder("&LabelSelector{MatchLabels:map[string]string{");
        new TreeMap<>(Trees.map(selector, "matchLabels"))
                .forEach((key, value) -> text.append(key).append(": ").append(value).append(','));
        text.append("},MatchExpressions:[]LabelSelectorRequirement{");
        for (JsonNode each : selector.path("matchExpressions")) {
            text.append("LabelSelectorRequirement{Key:")
                    .append(Trees.text(each, "key"))
                    .append(",Operator:")
                    .append(Trees.text(each, "operator"))
                    .append(",Values:[")
                    .append(String.join(" ", Trees.texts(each, "values")))
                    .append("],},");
        }
        return text.append("},}").toString();
    }
}

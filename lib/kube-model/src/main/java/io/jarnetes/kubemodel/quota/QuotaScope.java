package io.jarnetes.kubemodel.quota;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A condition on the objects that a quota counts: a ScopedResourceSelectorRequirement. */
public record QuotaScope(String name, String operator, List<String> values) {

    public static QuotaScope of(JsonNode requirement) {
        return new QuotaScope(
                Trees.text(requirement, "scopeName"),
                Trees.text(requirement, "operator"),
                Trees.texts(requirement, "values"));
    }

    /** The scopes of a quota, from its list of scopes and from its selector. */
    public static List<QuotaScope> all(ObjectNode quota) {
        return Stream.concat(
                        Trees.texts(quota, "spec", "scopes").stream()
                                .map(name -> new QuotaScope(name, "Exists", List.of())),
                        Trees.items(quota, "spec", "scopeSelector", "matchExpressions").stream()
                                .map(QuotaScope::of))
                .toList();
    }

    /** Whether this selects the name of a class; an empty name stands for none. */
    boolean selects(String className) {
        return switch (operator) {
            case "In" -> values.contains(className);
            case "NotIn" -> !values.contains(className);
            case "DoesNotExist" -> className.isEmpty();
            default -> !className.isEmpty();
        };
    }

    /** As Go prints the struct. */
    @Override
    public String toString() {
        return "{" + name + " " + operator + " [" + String.join(" ", values) + "]}";
    }
}

package io.jarnetes.challenges.goals;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One thing that RBAC allows one user or group.
 *
 * @param namespace empty for all
 * @param resource with its subresource, or the URL of a request that has no resource
 * @param name of the object; empty for all
 */
record Grant(
        String subject, String namespace, String verb, String group, String resource, String name) {

    static final String API = "rbac.authorization.k8s.io/v1";

    /** The resources whose objects {@link #allOf} takes. */
    static final List<String> SOURCES =
            List.of("clusterroles", "roles", "clusterrolebindings", "rolebindings");

    private static final String ANY = "*";

    /** All that these roles and bindings allow. Of two roles with one name, the later counts. */
    static List<Grant> allOf(List<KubeObject> objects) {
        Map<String, KubeObject> roles = new HashMap<>();
        objects.stream()
                .filter(object -> !object.present("roleRef"))
                .forEach(role -> roles.put(role.key(), role));
        List<Grant> grants = new ArrayList<>();
        for (KubeObject binding : objects) {
            String home = binding.text("roleRef", "kind").equals("Role") ? binding.namespace() : "";
            KubeObject role = roles.get(KubeObject.key(home, binding.text("roleRef", "name")));
            if (role != null) {
                for (JsonNode rule : rules(role, roles.values(), new HashSet<>())) {
                    for (JsonNode subject : binding.at("subjects")) {
                        add(nameOf(subject, binding), binding.namespace(), rule, grants);
                    }
                }
            }
        }
        return grants;
    }

    /**
     * A role's rules, with those that it aggregates. In a new cluster, the controller may not have
     * copied them yet.
     */
    private static List<JsonNode> rules(
            KubeObject role, Collection<KubeObject> roles, Set<String> seen) {
        if (!seen.add(role.key())) {
            return List.of();
        }
        List<JsonNode> rules = new ArrayList<>(Trees.items(role.tree(), "rules"));
        for (JsonNode selector : role.at("aggregationRule", "clusterRoleSelectors")) {
            for (KubeObject other : roles) {
                if (other.namespace().isEmpty() && LabelSelector.of(selector).matches(other)) {
                    rules.addAll(rules(other, roles, seen));
                }
            }
        }
        return rules;
    }

    private static String nameOf(JsonNode subject, KubeObject binding) {
        String name = Trees.text(subject, "name");
        String namespace = Trees.text(subject, "namespace");
        return switch (Trees.text(subject, "kind")) {
            case "Group" -> "Group/" + name;
            case "ServiceAccount" ->
                    "system:serviceaccount:%s:%s"
                            .formatted(namespace.isEmpty() ? binding.namespace() : namespace, name);
            default -> name;
        };
    }

    private static void add(String subject, String namespace, JsonNode rule, List<Grant> grants) {
        List<String> names = Trees.texts(rule, "resourceNames");
        for (String verb : Trees.texts(rule, "verbs")) {
            for (String group : Trees.texts(rule, "apiGroups")) {
                for (String resource : Trees.texts(rule, "resources")) {
                    for (String name : names.isEmpty() ? List.of("") : names) {
                        grants.add(new Grant(subject, namespace, verb, group, resource, name));
                    }
                }
            }
            // A RoleBinding doesn't grant a ClusterRole's URLs.
            if (namespace.isEmpty()) {
                Trees.texts(rule, "nonResourceURLs")
                        .forEach(url -> grants.add(new Grant(subject, "", verb, "", url, "")));
            }
        }
    }

    /** This grant first, and then the wider ones that include it. */
    Stream<Grant> andWider() {
        return Stream.of(this)
                .flatMap(g ->
                        Stream.of(g, new Grant(subject, "", g.verb, g.group, g.resource, g.name)))
                .flatMap(g ->
                        Stream.of(
                                g,
                                new Grant(subject, g.namespace, ANY, g.group, g.resource, g.name)))
                .flatMap(g ->
                        Stream.of(
                                g,
                                new Grant(subject, g.namespace, g.verb, ANY, g.resource, g.name)))
                .flatMap(g ->
                        Stream.of(g, new Grant(subject, g.namespace, g.verb, g.group, ANY, g.name)))
                .flatMap(g ->
                        Stream.of(
                                g,
                                new Grant(subject, g.namespace, g.verb, g.group, g.resource, "")));
    }

    /** Identifies the grant in a baseline. */
    String key() {
        return String.join("\0", "grant", subject, namespace, verb, group, resource, name);
    }
}

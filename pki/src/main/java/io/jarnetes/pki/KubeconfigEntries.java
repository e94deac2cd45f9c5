package io.jarnetes.pki;

import java.util.Map;

/** The fields of a kubeconfig's entries, by their names. Fields that aren't scalars are empty. */
record KubeconfigEntries(
        Map<String, Map<String, String>> clusters,
        Map<String, Map<String, String>> users,
        Map<String, Map<String, String>> contexts,
        String currentContext) {

    Map<String, String> cluster(String name) {
        return clusters.getOrDefault(name, Map.of());
    }

    Map<String, String> user(String name) {
        return users.getOrDefault(name, Map.of());
    }

    /** The name of the current context's {@code cluster} or {@code user}. */
    String current(String kind) {
        return contexts.getOrDefault(currentContext, Map.of()).getOrDefault(kind, "");
    }

    boolean hasContextFor(String cluster) {
        return contexts.values().stream().anyMatch(each -> cluster.equals(each.get("cluster")));
    }
}

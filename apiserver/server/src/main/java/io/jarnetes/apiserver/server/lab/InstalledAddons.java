package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The part of {@link MissingAddons} for add-ons that are installed, but won't act on an object. */
record InstalledAddons(Listers listers) {

    private static final String TRAEFIK = "traefik";

    Optional<String> networkPolicy() {
        return unready(
                        "daemonsets",
                        "kube-network-policies",
                        "numberReady",
                        "desiredNumberScheduled")
                .map(why -> "this NetworkPolicy is not enforced everywhere yet: " + why);
    }

    Optional<String> ingress(JsonNode ingress) {
        String legacy =
                Trees.text(ingress, "metadata", "annotations", "kubernetes.io/ingress.class");
        String wanted = legacy.isEmpty() ? Trees.text(ingress, "spec", "ingressClassName") : legacy;
        List<String> classes =
                listers.list("networking.k8s.io", "ingressclasses", "").stream()
                        .map(Trees::name)
                        .toList();
        if (!classes.isEmpty() && !wanted.isEmpty() && !classes.contains(wanted)) {
            return Optional.of(
                    "this Ingress gets no address and no traffic: there is no IngressClass %s, only %s"
                            .formatted(wanted, String.join(", ", classes)));
        }
        if (!wanted.equals(TRAEFIK)) {
            return Optional.empty();
        }
        return Trees.map(ingress, "metadata", "annotations").keySet().stream()
                .filter(key -> key.startsWith("nginx.ingress.kubernetes.io/"))
                .findFirst()
                .map(key -> "Traefik serves this Ingress, and ignores annotations such as " + key)
                .or(() ->
                        unready("deployments", TRAEFIK, "readyReplicas", "replicas")
                                .map(why -> "this Ingress may get no traffic yet: " + why));
    }

    /** Its image may not have been pulled, or the kernel may lack what it needs. */
    private Optional<String> unready(String resource, String name, String ready, String all) {
        return listers.get("apps", resource, "kube-system", name)
                .map(workload -> workload.path("status"))
                .filter(status ->
                        Trees.number(status, 0, ready) < Math.max(1, Trees.number(status, 0, all)))
                .map(_ -> "see kubectl -n kube-system describe pods -l k8s-app=" + name);
    }
}

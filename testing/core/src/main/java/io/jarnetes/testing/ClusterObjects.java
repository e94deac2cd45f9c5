package io.jarnetes.testing;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Lists objects for a {@link Report}. Failed requests aren't repeated. */
final class ClusterObjects {

    static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    /** Causes come before their effects, because a report shows only the first few objects. */
    private static final List<String> BUILT_IN =
            List.of(
                    "/api/v1/nodes",
                    "/api/v1/persistentvolumeclaims",
                    "/api/v1/pods",
                    "/apis/apps/v1/deployments",
                    "/apis/apps/v1/statefulsets",
                    "/apis/apps/v1/daemonsets",
                    "/apis/apps/v1/replicasets",
                    "/api/v1/replicationcontrollers",
                    "/apis/batch/v1/jobs",
                    "/api/v1/services",
                    "/api/v1/configmaps");

    private static final int REQUEST_MILLIS = 10_000;

    /** An object, and whether a report should name it. */
    record Found(Tree object, boolean unready) {}

    private final KubernetesClient client;
    private final Controllers controllers;
    private final String namespace;

    /**
     * @param namespace empty for the whole cluster
     */
    ClusterObjects(KubernetesClient shared, Controllers controllers, String namespace) {
        this.controllers = controllers;
        this.namespace = namespace;
        this.client = withoutRetries(shared, REQUEST_MILLIS);
    }

    static KubernetesClient withoutRetries(KubernetesClient shared, int millis) {
        return shared.newClient(
                        new RequestConfigBuilder(shared.getConfiguration().getRequestConfig())
                                .withRequestRetryBackoffLimit(0)
                                .withRequestTimeout(millis)
                                .build())
                .adapt(KubernetesClient.class);
    }

    /** Discovery's entry for an object; empty if the cluster doesn't serve its kind and version. */
    static Optional<Tree> resource(KubernetesClient client, Tree object) {
        return Tree.get(client, object.apiPath()).list("resources").stream()
                .filter(each -> each.text("kind").equals(object.text("kind")))
                .filter(each -> !each.text("name").contains("/"))
                .findFirst();
    }

    /** Covers all namespaces, because an operator may quote its own credentials anywhere. */
    List<Tree> secrets() {
        return list("/api/v1/secrets");
    }

    /** The newest event comes first. */
    List<Tree> warningEvents() {
        return list(scoped("/api/v1/events?fieldSelector=type%3DWarning")).stream()
                .sorted(Comparator.comparingLong(Tree::revision).reversed())
                .toList();
    }

    /**
     * Custom resources, workloads and what those need.
     *
     * @param unreadable gets each path that can't be listed, as when a conversion webhook is down
     */
    List<Found> all(Consumer<String> unreadable) {
        Map<String, Tree> definitions = new LinkedHashMap<>();
        for (Tree crd : list(CRDS)) {
            // The stored version needs no conversion.
            crd.list("spec", "versions").stream()
                    .filter(version -> version.text("served").equals("true"))
                    .max(Comparator.comparing(version -> version.text("storage").equals("true")))
                    .ifPresent(version ->
                            definitions.put(
                                    String.join(
                                            "/",
                                            "/apis",
                                            crd.text("spec", "group"),
                                            version.text("name"),
                                            crd.text("spec", "names", "plural")),
                                    version));
        }
        BUILT_IN.forEach(path -> definitions.put(path, new Tree(null)));
        List<Found> found = new ArrayList<>();
        definitions.forEach((path, definition) -> {
            try {
                list(scoped(path))
                        .forEach(item -> found.add(new Found(item, isUnready(item, definition))));
            } catch (KubernetesClientException e) {
                unreadable.accept(path);
            }
        });
        return found;
    }

    /** A finished Pod is healthy, and a Deployment speaks for its ReplicaSets. */
    private boolean isUnready(Tree item, Tree definition) {
        if (definition.has()) {
            return !new CustomReadyCheck(definition, false).isReady(item);
        }
        boolean leftOut =
                switch (item.groupKind()) {
                    case "Pod" -> item.text("status", "phase").equals("Succeeded");
                    case "apps/ReplicaSet" -> item.has("metadata", "ownerReferences");
                    default -> false;
                };
        return item.has("metadata", "deletionTimestamp")
                || (!leftOut && !ReadyCheck.isReady(item, controllers));
    }

    private List<Tree> list(String path) {
        return Tree.get(client, path).items();
    }

    /** A kind without namespaces has no such path, and so yields an empty list. */
    private String scoped(String path) {
        int last = path.lastIndexOf('/');
        return namespace.isEmpty()
                ? path
                : path.substring(0, last) + "/namespaces/" + namespace + path.substring(last);
    }
}

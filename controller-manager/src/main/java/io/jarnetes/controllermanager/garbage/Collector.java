package io.jarnetes.controllermanager.garbage;

import io.jarnetes.base.log.Log;
import io.jarnetes.controllermanager.framework.SlowStart;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks single objects on the server, then deletes or orphans them. */
final class Collector {

    private static final int ABSENT_OWNERS = 500;

    private record Absent(
            String apiVersion, String kind, String namespace, String name, String uid) {}

    /** A cluster-scoped object names an owner that lives in a namespace. */
    private static final class ImpossibleOwnerException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final ApiClient client;
    private final Graph graph;
    private final Consumer<Graph.Work> enqueue;
    private final Log log;
    private volatile Map<String, Resource> kinds = Map.of();

    /**
     * Owners that the server didn't have, each with the version of the newest dependent for which
     * it was requested. UIDs are never used twice, so these owners stay absent, unless somebody
     * restores them in etcd; then their dependents have newer versions.
     */
    private final Map<Absent, String> absent =
            new LinkedHashMap<>() {
                @Override
                protected boolean removeEldestEntry(Map.Entry<Absent, String> eldest) {
                    return size() > ABSENT_OWNERS;
                }
            };

    /**
     * @param enqueue takes the objects to check next
     */
    Collector(ApiClient client, Graph graph, Consumer<Graph.Work> enqueue, Log log) {
        this.client = client;
        this.graph = graph;
        this.enqueue = enqueue;
        this.log = log;
    }

    /**
     * @param byKind all resources by {@code apiVersion/kind}
     */
    void kinds(Map<String, Resource> byKind) {
        kinds = Map.copyOf(byKind);
    }

    /** The owners of an object, sorted by their state on the server. */
    private record Owners(
            List<OwnerReference> solid, List<OwnerReference> gone, List<OwnerReference> waiting) {}

    /** Deletes an object whose owners are all gone, and continues a foreground deletion. */
    void check(String uid) {
        try {
            checkOnce(uid);
        } catch (ImpossibleOwnerException e) {
            // A retry would not help: only a change of the object can.
            log.info("item is cluster-scoped, but refers to a namespaced owner", "item", uid);
        }
    }

    private void checkOnce(String uid) {
        Graph.Node node = graph.get(uid).orElse(null);
        if (node == null || node.beingDeleted() && !node.waiting()) {
            return;
        }
        KubeObject live =
                live(node.apiVersion(), node.kind(), node.namespace(), node.name()).orElse(null);
        if (live == null || !live.uid().equals(uid)) {
            boolean namespaced = resource(node.apiVersion(), node.kind()).namespaced();
            enqueue.accept(graph.absent(namespaced ? node : node.clusterScoped()));
            return;
        }
        if (node.virtual()) {
            // It may be deleted before an informer shows it. None ever will if it is an Event, so
            // the checks must get rarer.
            throw ApiException.retryLater(live + " exists, but no informer has shown it yet");
        }
        if (node.waiting()) {
            finishForeground(node, live);
            return;
        }
        if (!live.owners().isEmpty()) {
            collect(node, live, classify(live));
        }
    }

    private void collect(Graph.Node node, KubeObject live, Owners owners) {
        if (!owners.solid().isEmpty()) {
            List<OwnerReference> former = new ArrayList<>(owners.gone());
            former.addAll(owners.waiting());
            if (!former.isEmpty()) {
                removeOwners(
                        live, former.stream().map(OwnerReference::uid).collect(Collectors.toSet()));
            }
            return;
        }
        List<Graph.Node> dependents = graph.dependents(node.uid());
        if (!owners.waiting().isEmpty() && !dependents.isEmpty()) {
            if (dependents.stream().anyMatch(Graph.Node::waiting)) {
                // Owners that wait for each other in a circle would never go.
                unblock(live);
            }
            delete(live, "Foreground");
            return;
        }
        delete(live, policy(live));
    }

    /**
     * Keeps the policy that somebody's earlier deletion asked for; otherwise deletes in the
     * background.
     */
    private static String policy(KubeObject live) {
        if (live.finalizers().contains(Graph.ORPHAN)) {
            return "Orphan";
        }
        return live.finalizers().contains(Graph.FOREGROUND) ? "Foreground" : "Background";
    }

    private Owners classify(KubeObject live) {
        Owners owners = new Owners(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (OwnerReference reference : live.owners()) {
            KubeObject owner = owner(live, reference);
            if (owner == null) {
                owners.gone().add(reference);
            } else if (owner.deleting() && owner.finalizers().contains(Graph.FOREGROUND)) {
                owners.waiting().add(reference);
            } else {
                owners.solid().add(reference);
            }
        }
        return owners;
    }

    /** The object that the reference names in the dependent's namespace; null if there is none. */
    private @Nullable KubeObject owner(KubeObject dependent, OwnerReference reference) {
        Absent key =
                new Absent(
                        reference.apiVersion(),
                        reference.kind(),
                        dependent.namespace(),
                        reference.name(),
                        reference.uid());
        synchronized (absent) {
            String asked = absent.get(key);
            if (asked != null && !dependent.newerThan(asked)) {
                return null;
            }
        }
        KubeObject owner =
                live(
                                reference.apiVersion(),
                                reference.kind(),
                                dependent.namespace(),
                                reference.name())
                        .filter(found -> found.uid().equals(reference.uid()))
                        .orElse(null);
        if (owner == null) {
            synchronized (absent) {
                absent.put(key, dependent.resourceVersion());
            }
        }
        return owner;
    }

    private Optional<KubeObject> live(
            String apiVersion, String kind, String namespace, String name) {
        Resource resource = resource(apiVersion, kind);
        if (resource.namespaced() && namespace.isEmpty()) {
            throw new ImpossibleOwnerException();
        }
        return client.find(resource, resource.namespaced() ? namespace : "", name);
    }

    private Resource resource(String apiVersion, String kind) {
        Resource resource = kinds.get(apiVersion + "/" + kind);
        if (resource == null) {
            throw ApiException.unreachable(
                    apiVersion + " " + kind, new IOException("the server doesn't serve this kind"));
        }
        return resource;
    }

    private void finishForeground(Graph.Node node, KubeObject live) {
        List<Graph.Node> blocking = graph.blocking(node.uid());
        if (blocking.isEmpty()) {
            removeFinalizer(live, Graph.FOREGROUND);
            return;
        }
        Graph.Work work = Graph.Work.none();
        blocking.stream()
                .filter(dependent -> !dependent.beingDeleted())
                .forEach(dependent -> work.check().add(dependent.uid()));
        enqueue.accept(work);
    }

    /**
     * Removes the owner references of an object's dependents, so that it can be deleted without
     * them.
     */
    void orphan(String uid) {
        Graph.Node node = graph.get(uid).orElse(null);
        if (node == null) {
            return;
        }
        SlowStart.all(
                graph.dependents(uid).stream()
                        .<Runnable>map(dependent -> () -> release(dependent, uid))
                        .toList());
        live(node.apiVersion(), node.kind(), node.namespace(), node.name())
                .filter(live -> live.uid().equals(uid))
                .ifPresent(live -> removeFinalizer(live, Graph.ORPHAN));
    }

    /** A strategic patch needs no read, because it merges the references by their UIDs. */
    private void release(Graph.Node dependent, String owner) {
        Resource resource = resource(dependent.apiVersion(), dependent.kind());
        List<ObjectNode> references = List.of(Json.of("$patch", "delete", "uid", owner));
        try {
            client.submit(
                    resource.path(dependent.namespace(), dependent.name()),
                    ApiClient.Patch.STRATEGIC,
                    Json.of(
                            "metadata",
                            Json.of("ownerReferences", references, "uid", dependent.uid())));
        } catch (ApiException e) {
            if (e.notFound()) {
                return;
            }
            // Custom resources take no such patch (415), and the name may belong to a newer object.
            if (e.code() != 415 && e.code() != 422 && !e.conflict()) {
                throw e;
            }
            live(dependent.apiVersion(), dependent.kind(), dependent.namespace(), dependent.name())
                    .filter(live -> live.uid().equals(dependent.uid()))
                    .ifPresent(live -> removeOwners(live, Set.of(owner)));
        }
    }

    private void delete(KubeObject live, String policy) {
        ObjectNode options = ApiClient.onlyUid(live.uid());
        options.withObjectProperty("preconditions").put("resourceVersion", live.resourceVersion());
        options.put("propagationPolicy", policy);
        log.debug("Deleting item", "item", live.toString(), "propagationPolicy", policy);
        String path = resource(live.apiVersion(), live.kind()).path(live);
        try {
            client.deleteIfThere(path, options);
        } catch (ApiException e) {
            if (!e.conflict() || !sameOwners(live)) {
                throw e;
            }
            // Only something else, such as the status, has changed, which may happen again and
            // again.
            options.withObjectProperty("preconditions").remove("resourceVersion");
            client.deleteIfThere(path, options);
        }
    }

    private boolean sameOwners(KubeObject before) {
        return live(before.apiVersion(), before.kind(), before.namespace(), before.name())
                .filter(now -> now.uid().equals(before.uid()))
                .filter(now -> now.owners().equals(before.owners()))
                .isPresent();
    }

    private void removeOwners(KubeObject live, Set<String> uids) {
        ArrayNode left = references(live);
        left.removeIf(owner -> uids.contains(Trees.text(owner, "uid")));
        if (left.size() != live.owners().size()) {
            patch(live, "ownerReferences", left);
        }
    }

    private void unblock(KubeObject live) {
        ArrayNode references = references(live);
        for (JsonNode owner : references) {
            if (Trees.flag(owner, "blockOwnerDeletion")) {
                ((ObjectNode) owner).put("blockOwnerDeletion", false);
            }
        }
        patch(live, "ownerReferences", references);
    }

    /** A copy of the references as they are stored, so that unset fields stay unset. */
    private static ArrayNode references(KubeObject live) {
        return live.at("metadata", "ownerReferences") instanceof ArrayNode all
                ? all.deepCopy()
                : Trees.array();
    }

    private void removeFinalizer(KubeObject live, String finalizer) {
        List<String> left = new ArrayList<>(live.finalizers());
        if (left.remove(finalizer)) {
            patch(live, "finalizers", (ArrayNode) Json.tree(left));
        }
    }

    /**
     * Includes the resourceVersion, so that a list that has changed meanwhile isn't overwritten.
     */
    private void patch(KubeObject live, String field, ArrayNode value) {
        ObjectNode metadata = Json.of("resourceVersion", live.resourceVersion(), "uid", live.uid());
        metadata.set(field, value);
        try {
            client.patch(
                    resource(live.apiVersion(), live.kind()).path(live),
                    ApiClient.Patch.MERGE,
                    Json.of("metadata", metadata));
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
        }
    }
}

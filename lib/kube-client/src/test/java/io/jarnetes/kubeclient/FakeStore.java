package io.jarnetes.kubeclient;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The storage of an apiserver, with the rules that controllers depend on: one resourceVersion for
 * all resources, conflicts, generations, generated names, finalizers, deletion timestamps, grace
 * periods of pods, separate writes of status and spec, and namespaces that terminate. It neither
 * defaults nor validates. Every call is atomic.
 */
public final class FakeStore {

    /** One write, as watches report it. */
    public record Change(
            long revision, Resource resource, String type, KubeObject before, KubeObject object) {}

    /** Sees every write before anybody else; if it throws, the test fails. */
    @FunctionalInterface
    public interface Observer {
        void changed(Change change);
    }

    private static final String ALPHANUMS = "bcdfghjklmnpqrstvwxz2456789";
    private static final int GRACE_SECONDS = 30;
    private static final String GRACE_FIELD = "deletionGracePeriodSeconds";

    private final Clock clock;
    private final SplittableRandom random;
    private final TreeMap<String, KubeObject> objects = new TreeMap<>();
    private final FakeChanges changes = new FakeChanges();
    private final List<Observer> observers = new ArrayList<>();
    private final List<AssertionError> failures = new ArrayList<>();
    private long revision = 1;
    private long uids;

    public FakeStore(Clock clock, long seed) {
        this.clock = clock;
        this.random = new SplittableRandom(seed);
    }

    public synchronized void observe(Observer observer) {
        observers.add(observer);
    }

    /** Records a failure of the tested code. */
    public synchronized void failed(Throwable failure) {
        failures.add(new AssertionError(failure));
    }

    /** Throws the first failure of an observer or of the tested code. */
    public synchronized void check() {
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    public synchronized long revision() {
        return revision;
    }

    /** Watches that start at or before the present version will be told that it is too old. */
    public synchronized void compact() {
        changes.compact(revision);
    }

    private static String key(Resource resource, String namespace, String name) {
        return resource.groupResource() + "|" + namespace + "|" + name;
    }

    public synchronized Optional<KubeObject> find(
            Resource resource, String namespace, String name) {
        return Optional.ofNullable(objects.get(key(resource, namespace, name)));
    }

    public synchronized KubeObject get(Resource resource, String namespace, String name) {
        KubeObject found = objects.get(key(resource, namespace, name));
        if (found == null) {
            throw FakeRefusals.refusal(404, "NotFound", "%s \"%s\" not found", resource, name);
        }
        return found;
    }

    /** All objects in a namespace, or in all namespaces if it is empty. */
    public synchronized List<KubeObject> list(Resource resource, String namespace) {
        String from = resource.groupResource() + "|" + (namespace.isEmpty() ? "" : namespace + "|");
        return List.copyOf(objects.subMap(from, from + Character.MAX_VALUE).values());
    }

    FakeChanges changes() {
        return changes;
    }

    /** Stores an object unchanged, with its status; adds a UID and times if it has none. */
    public synchronized KubeObject put(Resource resource, KubeObject object) {
        ObjectNode tree = object.copy();
        KubeObject before = objects.get(key(resource, object.namespace(), object.name()));
        if (before == null) {
            born(resource, tree);
        }
        return written(resource, before, tree);
    }

    public synchronized KubeObject create(Resource resource, String namespace, ObjectNode body) {
        ObjectNode tree = body.deepCopy();
        ObjectNode metadata = tree.withObjectProperty("metadata");
        if (resource.namespaced()) {
            metadata.put("namespace", namespace);
            refuseIfTerminating(resource, namespace, Trees.text(metadata, "name"));
        }
        if (Trees.text(metadata, "name").isEmpty()) {
            metadata.put("name", Trees.text(metadata, "generateName") + suffix());
        }
        String name = Trees.text(metadata, "name");
        if (objects.containsKey(key(resource, namespace, name))) {
            throw FakeRefusals.refusal(
                    409, "AlreadyExists", "%s \"%s\" already exists", resource, name);
        }
        if (!resource.equals(Resource.NODES)) {
            // Only a Node is created with a status, because its kubelet sends one along.
            tree.remove("status");
        }
        metadata.remove(List.of("uid", "creationTimestamp", "deletionTimestamp", "generation"));
        born(resource, tree);
        if (resource.equals(Resource.PODS)) {
            tree.set("status", Json.of("phase", "Pending"));
        } else if (resource.equals(Resource.NAMESPACES)) {
            tree.set("spec", Json.of("finalizers", List.of("kubernetes")));
            tree.set("status", Json.of("phase", "Active"));
        }
        return written(resource, null, tree);
    }

    private String suffix() {
        StringBuilder suffix = new StringBuilder();
        for (int i = 0; i < 5; i++) {
            suffix.append(ALPHANUMS.charAt(random.nextInt(ALPHANUMS.length())));
        }
        return suffix.toString();
    }

    private void refuseIfTerminating(Resource resource, String namespace, String name) {
        KubeObject there = objects.get(key(Resource.NAMESPACES, "", namespace));
        if (there != null && there.deleting()) {
            ObjectNode status =
                    FakeRefusals.status(
                            403,
                            "Forbidden",
                            "%s \"%s\" is forbidden: unable to create new content in namespace %s"
                                            .formatted(resource.groupResource(), name, namespace)
                                    + " because it is being terminated");
            status.set(
                    "details",
                    Json.of("causes", List.of(Json.of("reason", "NamespaceTerminating"))));
            throw ApiException.of(403, status);
        }
    }

    private void born(Resource resource, ObjectNode tree) {
        tree.put("apiVersion", resource.apiVersion()).put("kind", resource.kind());
        ObjectNode metadata = tree.withObjectProperty("metadata");
        if (Trees.text(metadata, "uid").isEmpty()) {
            metadata.put("uid", "uid-%04d".formatted(++uids));
        }
        if (Trees.text(metadata, "creationTimestamp").isEmpty()) {
            metadata.put("creationTimestamp", KubeObject.time(clock.instant()));
        }
        if (!metadata.has("generation")) {
            metadata.put("generation", 1);
        }
    }

    /**
     * Replaces an object; with {@code status} or {@code finalize}, only the part that the
     * subresource covers.
     */
    public synchronized KubeObject update(Resource resource, ObjectNode body, String subresource) {
        String namespace = resource.namespaced() ? Trees.text(body, "metadata", "namespace") : "";
        String name = Trees.text(body, "metadata", "name");
        KubeObject before = get(resource, namespace, name);
        String version = Trees.text(body, "metadata", "resourceVersion");
        if (!version.isEmpty() && !version.equals(before.resourceVersion())) {
            throw FakeRefusals.conflict(resource, name);
        }
        String uid = Trees.text(body, "metadata", "uid");
        if (!uid.isEmpty() && !uid.equals(before.uid())) {
            throw FakeRefusals.conflict(resource, name);
        }
        ObjectNode tree;
        switch (subresource) {
            case "" -> {
                tree = body.deepCopy();
                keep(tree, before.tree(), "status");
            }
            case "finalize", "scale" -> {
                tree = before.copy();
                tree.set("spec", body.path("spec").deepCopy());
            }
            default -> {
                // Keeps the spec; metadata may change with the status.
                tree = before.copy();
                keep(tree, body, subresource.equals("approval") ? "status" : subresource);
                keep(
                        tree.withObjectProperty("metadata"),
                        body.withObjectProperty("metadata"),
                        "annotations");
            }
        }
        return changed(resource, before, tree);
    }

    private static void keep(ObjectNode tree, ObjectNode from, String field) {
        tree.remove(field);
        if (from.has(field)) {
            tree.set(field, from.path(field).deepCopy());
        }
    }

    public synchronized KubeObject patch(
            Resource resource,
            String namespace,
            String name,
            String subresource,
            ObjectNode patch,
            boolean strategic) {
        KubeObject before = get(resource, namespace, name);
        String version = Trees.text(patch, "metadata", "resourceVersion");
        if (!version.isEmpty() && !version.equals(before.resourceVersion())) {
            throw FakeRefusals.conflict(resource, name);
        }
        String uid = Trees.text(patch, "metadata", "uid");
        if (!uid.isEmpty() && !uid.equals(before.uid())) {
            throw FakeRefusals.refusal(
                    422,
                    "Invalid",
                    "%s \"%s\" is invalid: metadata.uid: Invalid value: field is immutable",
                    resource,
                    name);
        }
        ObjectNode tree = before.copy();
        FakePatch.apply(tree, patch, strategic);
        if (subresource.isEmpty()) {
            keep(tree, before.tree(), "status");
        }
        return changed(resource, before, tree);
    }

    private KubeObject changed(Resource resource, KubeObject before, ObjectNode tree) {
        ObjectNode metadata = tree.withObjectProperty("metadata");
        metadata.put("uid", before.uid());
        metadata.put("resourceVersion", before.resourceVersion());
        keep(metadata, (ObjectNode) before.at("metadata"), "creationTimestamp");
        keep(metadata, (ObjectNode) before.at("metadata"), "deletionTimestamp");
        keep(metadata, (ObjectNode) before.at("metadata"), "generation");
        if (metadata.path("finalizers").isEmpty()) {
            metadata.remove("finalizers");
        }
        tree.put("apiVersion", resource.apiVersion()).put("kind", resource.kind());
        if (Trees.same(tree, before.tree())) {
            return before;
        }
        if (!Trees.same(tree.path("spec"), before.at("spec"))
                && !resource.equals(Resource.NAMESPACES)) {
            metadata.put("generation", before.generation() + 1);
        }
        KubeObject after = KubeObject.of(tree);
        if (after.deleting() && free(resource, after)) {
            return removed(resource, before, tree);
        }
        return written(resource, before, tree);
    }

    /** Whether a deleted object can be removed now. */
    private static boolean free(Resource resource, KubeObject object) {
        boolean kept =
                resource.equals(Resource.NAMESPACES) && !object.at("spec", "finalizers").isEmpty();
        boolean runs =
                resource.equals(Resource.PODS) && object.number(0, "metadata", GRACE_FIELD) > 0;
        return object.finalizers().isEmpty() && !kept && !runs;
    }

    /**
     * @param options a DeleteOptions; empty for none
     */
    public synchronized void delete(
            Resource resource, String namespace, String name, JsonNode options) {
        KubeObject before = get(resource, namespace, name);
        String uid = Trees.text(options, "preconditions", "uid");
        String version = Trees.text(options, "preconditions", "resourceVersion");
        if (!uid.isEmpty() && !uid.equals(before.uid())
                || !version.isEmpty() && !version.equals(before.resourceVersion())) {
            throw FakeRefusals.conflict(resource, name);
        }
        ObjectNode tree = before.copy();
        ObjectNode metadata = tree.withObjectProperty("metadata");
        switch (Trees.text(options, "propagationPolicy")) {
            case "Orphan" -> finalizer(metadata, "orphan");
            case "Foreground" -> finalizer(metadata, "foregroundDeletion");
            default -> {
                // Background deletion needs no finalizer.
            }
        }
        int grace = grace(resource, before, options);
        if (!before.deleting()) {
            metadata.put("deletionTimestamp", KubeObject.time(clock.instant().plusSeconds(grace)));
            metadata.put("generation", before.generation() + 1);
        }
        if (!before.deleting() || grace == 0) {
            metadata.put(GRACE_FIELD, grace);
        }
        if (resource.equals(Resource.NAMESPACES)) {
            tree.withObjectProperty("status").put("phase", "Terminating");
        }
        if (free(resource, KubeObject.of(tree))) {
            removed(resource, before, tree);
        } else if (!Trees.same(tree, before.tree())) {
            written(resource, before, tree);
        }
    }

    /** The grace period in seconds; only a pod that runs on a node has one. */
    private static int grace(Resource resource, KubeObject pod, JsonNode options) {
        String phase = pod.text("status", "phase");
        boolean runs =
                resource.equals(Resource.PODS)
                        && !pod.text("spec", "nodeName").isEmpty()
                        && !phase.equals("Succeeded")
                        && !phase.equals("Failed");
        return runs ? Trees.integer(options, GRACE_SECONDS, "gracePeriodSeconds") : 0;
    }

    private static void finalizer(ObjectNode metadata, String finalizer) {
        ArrayNode finalizers = metadata.withArrayProperty("finalizers");
        if (!Trees.texts(finalizers).contains(finalizer)) {
            finalizers.add(finalizer);
        }
    }

    /** Assigns a pod to a node. */
    synchronized void bind(String namespace, String name, ObjectNode binding) {
        KubeObject pod = get(Resource.PODS, namespace, name);
        String uid = Trees.text(binding, "metadata", "uid");
        if (!pod.text("spec", "nodeName").isEmpty() || !uid.isEmpty() && !uid.equals(pod.uid())) {
            throw FakeRefusals.conflict(Resource.PODS, name);
        }
        ObjectNode tree = pod.copy();
        tree.withObjectProperty("spec").put("nodeName", Trees.text(binding, "target", "name"));
        tree.withObjectProperty("status").remove("nominatedNodeName");
        FakePatch.apply(
                tree.withObjectProperty("status"),
                Json.of("conditions", List.of(Json.of("type", "PodScheduled", "status", "True"))),
                true);
        written(Resource.PODS, pod, tree);
    }

    private KubeObject written(Resource resource, @Nullable KubeObject before, ObjectNode tree) {
        revision++;
        tree.withObjectProperty("metadata").put("resourceVersion", Long.toString(revision));
        KubeObject after = KubeObject.of(tree);
        objects.put(key(resource, after.namespace(), after.name()), after);
        tell(resource, before == null ? "ADDED" : "MODIFIED", before, after);
        return after;
    }

    private KubeObject removed(Resource resource, KubeObject before, ObjectNode tree) {
        revision++;
        tree.withObjectProperty("metadata").put("resourceVersion", Long.toString(revision));
        KubeObject last = KubeObject.of(tree);
        objects.remove(key(resource, last.namespace(), last.name()));
        tell(resource, "DELETED", before, last);
        return last;
    }

    private void tell(
            Resource resource, String type, @Nullable KubeObject before, KubeObject object) {
        Change change =
                new Change(revision, resource, type, before == null ? object : before, object);
        for (Observer observer : observers) {
            try {
                observer.changed(change);
            } catch (AssertionError e) {
                failures.add(e);
            }
        }
        changes.add(change);
    }
}

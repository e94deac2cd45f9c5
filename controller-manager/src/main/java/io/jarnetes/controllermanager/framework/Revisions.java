package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.workloads.ControllerRevision;
import io.jarnetes.kubemodel.objects.workloads.RevisionedWorkload;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The ControllerRevisions of StatefulSets and DaemonSets, which hold their present and former
 * templates.
 */
public final class Revisions {

    /** The label that says which revision a pod has. */
    public static final String HASH_LABEL = "controller-revision-hash";

    private static final String HASH = "controller.kubernetes.io/hash";

    /** Leaves room for the hash within the longest allowed name. */
    private static final int LONGEST_PREFIX = 223;

    /**
     * The revision of a template.
     *
     * @param collisions how often a name was already taken by another template; belongs into the
     *     status
     */
    public record Current(ControllerRevision revision, int collisions) {}

    private final ApiClient client;
    private final OwnedObjects owned;
    private final Resource ownerResource;
    private final boolean stateful;
    private final Adoption adoption;

    /**
     * @param enqueue takes the keys of owners whose revisions have changed
     */
    public Revisions(
            ApiClient client, Informer revisions, Informer owners, Consumer<String> enqueue) {
        this.client = client;
        this.owned = OwnedObjects.follow(owners, revisions, enqueue);
        this.ownerResource = owners.resource();
        this.stateful = ownerResource.equals(Resource.STATEFUL_SETS);
        this.adoption = new Adoption(client, ownerResource, Resource.CONTROLLER_REVISIONS);
    }

    /** The revisions of an owner, oldest first; adopts matching ones without an owner. */
    public List<ControllerRevision> of(RevisionedWorkload owner) {
        List<ControllerRevision> all =
                owned.candidates(owner).stream().map(ControllerRevision::new).toList();
        return adoption.claim(owner, owner.selector(), all).stream()
                .sorted(
                        Comparator.comparingLong(ControllerRevision::revision)
                                .thenComparing(KubeObject::creationTimestamp)
                                .thenComparing(KubeObject::name))
                .toList();
    }

    /**
     * The revision of the owner's present template. Creates it if it is missing, or makes it the
     * newest again after a rollback.
     *
     * @param history the result of {@link #of}
     */
    public Current current(RevisionedWorkload owner, List<ControllerRevision> history) {
        ObjectNode data = data(owner);
        long last = history.isEmpty() ? 0 : history.getLast().revision();
        int collisions = owner.collisionCount();
        ControllerRevision equal = null;
        long lastOther = Long.MIN_VALUE;
        for (ControllerRevision revision : history) {
            if (same(revision, data)) {
                equal = revision;
            } else {
                lastOther = revision.revision();
            }
        }
        if (equal == null) {
            return create(owner, data, last + 1, collisions);
        }
        // Two revisions have the same number if one was created before the informer showed the
        // other.
        if (equal.revision() > lastOther) {
            return new Current(equal, collisions);
        }
        ObjectNode tree = equal.copy();
        tree.put("revision", last + 1);
        return new Current(
                new ControllerRevision(client.update(Resource.CONTROLLER_REVISIONS, tree)),
                collisions);
    }

    /**
     * The patch that a rollback applies to the owner. Upstream's controller compares it with its
     * own byte for byte, so the order of its keys matters.
     */
    private static ObjectNode data(RevisionedWorkload owner) {
        ObjectNode template = (ObjectNode) owner.template().deepCopy();
        template.put("$patch", "replace");
        return (ObjectNode) GoJson.sorted(plain(Json.of("spec", Json.of("template", template))));
    }

    /** Older programs write a missing time as null. */
    private static ObjectNode plain(ObjectNode data) {
        ObjectNode copy = data.deepCopy();
        JsonNode metadata = Trees.at(copy, "spec", "template", "metadata");
        if (metadata instanceof ObjectNode object && object.path("creationTimestamp").isNull()) {
            object.remove("creationTimestamp");
        }
        return copy;
    }

    private static boolean same(ControllerRevision revision, ObjectNode data) {
        return revision.data() instanceof ObjectNode there && Trees.same(plain(there), data);
    }

    private Current create(
            RevisionedWorkload owner, ObjectNode data, long revision, int collisions) {
        ObjectNode tree = fresh(owner, data, revision, Hashes.template(data, collisions));
        try {
            return new Current(
                    new ControllerRevision(
                            client.create(Resource.CONTROLLER_REVISIONS, owner.namespace(), tree)),
                    collisions);
        } catch (ApiException e) {
            if (!e.alreadyExists()) {
                throw e;
            }
            ControllerRevision there =
                    client.find(Resource.CONTROLLER_REVISIONS, owner.namespace(), Trees.name(tree))
                            .map(ControllerRevision::new)
                            .orElseThrow(() -> e);
            return same(there, data)
                    ? new Current(there, collisions)
                    : create(owner, data, revision, collisions + 1);
        }
    }

    private ObjectNode fresh(
            RevisionedWorkload owner, ObjectNode data, long revision, String hash) {
        ObjectNode labels = Trees.object();
        Trees.map(owner.templateLabels()).forEach(labels::put);
        labels.put(stateful ? HASH : HASH_LABEL, hash);
        String name = owner.name();
        String prefix = name.length() > LONGEST_PREFIX ? name.substring(0, LONGEST_PREFIX) : name;
        ObjectNode metadata =
                Json.of(
                        "name",
                        prefix + "-" + hash,
                        "namespace",
                        owner.namespace(),
                        "labels",
                        labels);
        if (!owner.annotations().isEmpty()) {
            metadata.set("annotations", owner.at("metadata", "annotations").deepCopy());
        }
        metadata.withArrayProperty("ownerReferences")
                .add(ownerResource.controllerReference(owner).tree());
        return Json.of("metadata", metadata, "data", data, "revision", revision);
    }

    /**
     * Deletes the oldest revisions that exceed spec.revisionHistoryLimit.
     *
     * @param live the {@link #label}s of revisions that are in use; these stay
     */
    public void truncate(
            RevisionedWorkload owner, List<ControllerRevision> history, Set<String> live) {
        List<ControllerRevision> old =
                history.stream().filter(revision -> !live.contains(label(revision))).toList();
        // A StatefulSet may have a negative limit, which keeps all revisions.
        int limit = owner.revisionHistoryLimit();
        // For a DaemonSet, the revisions in use count towards the limit, except the present one.
        int counted = stateful ? old.size() : history.size() - 1;
        int excess = limit < 0 ? 0 : Math.min(counted - limit, old.size());
        for (int i = 0; i < excess; i++) {
            client.deleteIfThere(Resource.CONTROLLER_REVISIONS.path(old.get(i)), null);
        }
    }

    /**
     * The label value of pods with this revision: the hash for DaemonSets, the revision's whole
     * name for StatefulSets.
     */
    public String label(ControllerRevision revision) {
        String hash = revision.label(HASH_LABEL);
        return stateful || hash.isEmpty() ? revision.name() : hash;
    }
}

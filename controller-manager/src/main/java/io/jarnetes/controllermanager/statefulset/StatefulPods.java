package io.jarnetes.controllermanager.statefulset;

import io.jarnetes.controllermanager.framework.Attempts;
import io.jarnetes.controllermanager.framework.OwnWrites;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.ControllerRevision;
import io.jarnetes.kubemodel.objects.workloads.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates, repairs and deletes the pods of one set and their claims, with upstream's events. */
final class StatefulPods {

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer claims;
    private final OwnWrites writes;
    private final StatefulSet set;

    StatefulPods(
            ApiClient client,
            EventRecorder events,
            Informer claims,
            OwnWrites writes,
            StatefulSet set) {
        this.client = client;
        this.events = events;
        this.claims = claims;
        this.writes = writes;
        this.set = set;
    }

    private Iterable<JsonNode> templates() {
        return set.volumeClaimTemplates();
    }

    /**
     * Carries out a step, ordinal by ordinal. A failure ends it, except that a parallel set
     * finishes the batch: as upstream, it works on 1, 2, 4, ... ordinals at a time.
     */
    void perform(
            StatefulPlan.Decision decision, ControllerRevision current, ControllerRevision update) {
        TreeMap<Integer, Runnable> wanted = new TreeMap<>();
        for (StatefulPlan.Creation creation : decision.create()) {
            wanted.put(
                    creation.ordinal(),
                    () -> create(creation.ordinal(), creation.current() ? current : update));
        }
        decision.repair().forEach(pod -> wanted.put(ordinal(pod), () -> repair(pod)));
        Set<Pod> excess = Set.copyOf(decision.excess());
        List<Pod> later = new ArrayList<>();
        for (Pod pod : decision.delete()) {
            if (pod.finished() && !excess.contains(pod)) {
                wanted.put(ordinal(pod), () -> delete(pod));
            } else {
                later.add(pod);
            }
        }
        Attempts attempts = new Attempts();
        int batch = 0;
        for (Map.Entry<Integer, Runnable> step : wanted.entrySet()) {
            int position = step.getKey() - set.firstOrdinal() + 1;
            if (set.ordered()
                    || attempts.forbiddenForNow()
                    || Integer.highestOneBit(position) != batch) {
                attempts.finish();
            }
            batch = Integer.highestOneBit(position);
            attempts.run(step.getValue());
        }
        attempts.finish();
        decision.excess().forEach(pod -> own(ordinal(pod), owners(pod, false), false));
        later.forEach(pod -> attempts.run(() -> delete(pod)));
        attempts.finish();
    }

    private int ordinal(Pod pod) {
        return StatefulPlan.ordinal(set, pod.name());
    }

    private ClaimOwners owners(Pod pod, boolean wanted) {
        return new ClaimOwners(set, pod.name(), pod.uid(), wanted);
    }

    /**
     * Creates the claims, then the pod. Does nothing while a claim of an earlier pod with this name
     * still has to be deleted.
     */
    private void create(int ordinal, ControllerRevision revision) {
        String name = set.name() + "-" + ordinal;
        ClaimOwners owners = new ClaimOwners(set, name, "", true);
        for (JsonNode template : templates()) {
            String claim = StatefulPod.claimName(set, template, ordinal);
            if (claims.get(set.namespace(), claim).filter(owners::blocks).isPresent()) {
                return;
            }
        }
        try {
            createClaims(ordinal, name);
            ObjectNode pod = StatefulPod.of(set, ordinal, revision);
            writes.created(set.key(), client.create(Resource.PODS, set.namespace(), pod));
        } catch (ApiException e) {
            if (e.namespaceTerminating()) {
                return;
            }
            // Another pod has the name. Its end doesn't wake us, so only a retry finds out.
            if (!e.alreadyExists()) {
                recordEvent("Create", name, e);
            }
            throw e;
        }
        recordEvent("Create", name, null);
        own(ordinal, owners, true);
    }

    private void createClaims(int ordinal, String pod) {
        Attempts attempts = new Attempts();
        for (JsonNode template : templates()) {
            attempts.run(() -> {
                String name = StatefulPod.claimName(set, template, ordinal);
                KubeObject there = claims.get(set.namespace(), name).orElse(null);
                if (there == null) {
                    createClaim(template, ordinal, name, pod);
                } else if (there.deleting()) {
                    throw ApiException.retryLater("pvc " + name + " is being deleted");
                }
            });
        }
        attempts.finish();
    }

    private void createClaim(JsonNode template, int ordinal, String name, String pod) {
        try {
            client.create(
                    Resource.PERSISTENT_VOLUME_CLAIMS,
                    set.namespace(),
                    StatefulPod.claim(set, template, ordinal));
            events.normal(
                    set,
                    "SuccessfulCreate",
                    "Create Claim %s Pod %s in StatefulSet %s success"
                            .formatted(name, pod, set.name()));
        } catch (ApiException e) {
            if (e.alreadyExists()) {
                return;
            }
            events.warning(
                    set,
                    "FailedCreate",
                    "Create Claim %s for Pod %s in StatefulSet %s failed error: %s"
                            .formatted(name, pod, set.name(), e.getMessage()));
            throw e.forbiddenForNow()
                    ? e
                    : ApiException.retryLater(
                            "failed to create PVC " + name + ": " + e.getMessage());
        }
    }

    /**
     * Creates missing claims if the pod waits for them, and corrects its claims' owners, its label
     * and its volumes. The server refuses the last, and the event tells the user why the set waits.
     */
    private void repair(Pod pod) {
        int ordinal = ordinal(pod);
        if (pod.pending()) {
            createClaims(ordinal, pod.name());
        }
        boolean updated = own(ordinal, owners(pod, true), pod.pending()) && !pod.pending();
        boolean hasVolumes = StatefulPod.hasVolumes(set, ordinal, pod);
        boolean labelled = pod.label(StatefulPod.NAME_LABEL).equals(pod.name());
        if (!pod.deleting() && !(labelled && hasVolumes)) {
            ObjectNode tree = pod.copy();
            tree.withObjectProperty("metadata")
                    .withObjectProperty("labels")
                    .put(StatefulPod.NAME_LABEL, pod.name())
                    .put("apps.kubernetes.io/pod-index", Integer.toString(ordinal));
            if (!hasVolumes) {
                createClaims(ordinal, pod.name());
                StatefulPod.volumes(set, ordinal, tree.withObjectProperty("spec"));
            }
            update(tree);
            updated = true;
        }
        if (updated) {
            recordEvent("Update", pod.name(), null);
        }
    }

    private void update(ObjectNode pod) {
        try {
            client.update(Resource.PODS, pod);
        } catch (ApiException e) {
            if (!e.conflict()) {
                recordEvent("Update", Trees.name(pod), e);
            }
            throw e;
        }
    }

    /**
     * Gives the claims of a pod the owners that the retention policy requires.
     *
     * @param starting whether the pod is new or pending; then a conflict is reported even if
     *     nothing changes
     * @return whether a claim has changed
     */
    private boolean own(int ordinal, ClaimOwners owners, boolean starting) {
        boolean changed = false;
        for (JsonNode template : templates()) {
            String name = StatefulPod.claimName(set, template, ordinal);
            KubeObject claim = claims.get(set.namespace(), name).orElse(null);
            if (claim == null) {
                continue;
            }
            List<OwnerReference> corrected = owners.corrected(claim).orElse(null);
            if ((starting || corrected != null) && owners.conflicting(claim)) {
                events.warning(
                        set,
                        "ConflictingController",
                        "PersistentVolumeClaim "
                                + name
                                + " has a conflicting OwnerReference that acts as a manging"
                                + " controller, the retention policy is ignored for this claim");
            }
            if (corrected == null) {
                continue;
            }
            ObjectNode tree = claim.copy();
            tree.withObjectProperty("metadata")
                    .set(
                            "ownerReferences",
                            Json.tree(corrected.stream().map(OwnerReference::tree).toList()));
            client.update(Resource.PERSISTENT_VOLUME_CLAIMS, tree);
            changed = true;
        }
        return changed;
    }

    private void delete(Pod pod) {
        try {
            KubeObject answer =
                    client.delete(Resource.PODS.path(pod), ApiClient.onlyUid(pod.uid()));
            writes.deleted(set.key(), pod, answer);
        } catch (ApiException e) {
            if (!e.notFound()) {
                recordEvent("Delete", pod.name(), e);
                throw e;
            }
        }
        recordEvent("Delete", pod.name(), null);
    }

    private void recordEvent(String verb, String pod, @Nullable ApiException failure) {
        String what = "%s Pod %s in StatefulSet %s ".formatted(verb, pod, set.name());
        if (failure == null) {
            events.normal(set, "Successful" + verb, what + "successful");
        } else {
            events.warning(set, "Failed" + verb, what + "failed error: " + failure.getMessage());
        }
    }
}

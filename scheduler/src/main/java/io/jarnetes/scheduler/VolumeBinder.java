package io.jarnetes.scheduler;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Volumes;
import io.jarnetes.scheduler.plugins.VolumeBinding.Choice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Requests the binding of a pod's claims once its node is chosen, and waits while the volume
 * controllers do the rest.
 */
final class VolumeBinder {

    private static final long FIRST_POLL_MILLIS = 20;
    private static final long LAST_POLL_MILLIS = 1000;

    /** The claims won't be bound as planned, so the pod must be scheduled again. */
    static final class BindingException extends RuntimeException {
        private static final long serialVersionUID = 1;

        BindingException(String message) {
            super(message);
        }
    }

    /** An object as it is to be written. */
    record Change(Resource resource, KubeObject object) {}

    /** How the claims of a pod are to be bound, and the writes that request it. */
    record Plan(PodInfo pod, String node, List<Choice> choices, List<Change> changes) {}

    private final ApiClient client;
    private final Cache cache;
    private final Tasks bindings;

    /** The pods that wait for their claims, by UID, and whether they were preempted meanwhile. */
    private final Map<String, Boolean> waiting = new ConcurrentHashMap<>();

    VolumeBinder(ApiClient client, Cache cache, Tasks bindings) {
        this.client = client;
        this.cache = cache;
        this.bindings = bindings;
    }

    /** Records the choices in the cache, before the next pod is scheduled. */
    Plan assume(PodInfo pod, String node, List<Choice> choices) {
        List<Change> changes = new ArrayList<>();
        for (Choice choice : choices) {
            PersistentVolume volume = choice.volume();
            if (volume != null) {
                VolumeRules.reserved(volume, choice.claim())
                        .ifPresent(tree ->
                                changes.add(
                                        new Change(
                                                Resource.PERSISTENT_VOLUMES, KubeObject.of(tree))));
            } else if (!choice.claim().annotated(VolumeRules.SELECTED_NODE)) {
                ObjectNode tree = choice.claim().copy();
                tree.withObjectProperty("metadata")
                        .withObjectProperty("annotations")
                        .put(VolumeRules.SELECTED_NODE, node);
                changes.add(new Change(Resource.PERSISTENT_VOLUME_CLAIMS, KubeObject.of(tree)));
            }
        }
        changes.forEach(change -> cache.volumes().assume(change.resource(), change.object()));
        if (!choices.isEmpty()) {
            waiting.put(pod.uid(), false);
        }
        return new Plan(pod, node, choices, changes);
    }

    /**
     * Has a pod give up its node, if it still waits for its claims.
     *
     * @return false if it doesn't, so that it must be deleted instead
     */
    boolean preempt(String uid) {
        return waiting.replace(uid, true) != null;
    }

    /**
     * Carries out a plan, and waits until the claims are bound.
     *
     * @throws ApiException if a write is refused
     * @throws BindingException if the plan has failed, or takes longer than {@code longest}
     */
    void bind(Plan plan, Duration longest) {
        boolean preempted;
        try {
            write(plan.changes());
            await(plan, longest);
        } finally {
            preempted = Boolean.TRUE.equals(waiting.remove(plan.pod().uid()));
        }
        if (preempted) {
            throw new BindingException("preempted by DefaultPreemption");
        }
    }

    private void write(List<Change> changes) {
        int written = 0;
        try {
            for (Change change : changes) {
                client.update(change.resource(), change.object().copy());
                written++;
            }
        } finally {
            changes.subList(written, changes.size())
                    .forEach(change -> cache.volumes().forget(change.resource(), change.object()));
        }
    }

    private void await(Plan plan, Duration longest) {
        long end = System.nanoTime() + longest.toNanos();
        long poll = FIRST_POLL_MILLIS;
        while (!waiting.getOrDefault(plan.pod().uid(), false) && !isDone(plan)) {
            if (System.nanoTime() - end >= 0) {
                throw failure("context deadline exceeded");
            }
            bindings.backOff(Duration.ofMillis(poll));
            poll = Math.min(poll * 2, LAST_POLL_MILLIS);
        }
    }

    /** The cache shows our changes until it has later ones, so what is missing there was undone. */
    private boolean isDone(Plan plan) {
        NodeInfo node = cache.find(plan.node());
        if (node == null) {
            throw failure(
                    "failed to get node \"%s\": node \"%s\" not found"
                            .formatted(plan.node(), plan.node()));
        }
        if (!cache.has(plan.pod().uid())) {
            throw failure(
                    "pod does not exist any more: pod \"%s\" not found"
                            .formatted(plan.pod().pod().name()));
        }
        Volumes volumes = cache.volumes().snapshot();
        boolean done = true;
        for (Choice choice : plan.choices()) {
            done &= isDone(choice, node, volumes);
        }
        return done;
    }

    private static boolean isDone(Choice choice, NodeInfo node, Volumes volumes) {
        PersistentVolume chosen = choice.volume();
        PersistentVolumeClaim claim =
                volumes.claim(choice.claim().key())
                        .filter(found -> found.uid().equals(choice.claim().uid()))
                        .orElseThrow(() ->
                                missing(
                                        chosen == null ? "provisioning pvc" : "binding",
                                        "persistentvolumeclaim",
                                        choice.claim()));
        if (chosen != null) {
            PersistentVolume volume =
                    volumes.volume(chosen.name())
                            .orElseThrow(() -> missing("binding", "persistentvolume", chosen));
            checkReach(volume, node);
            if (!volume.claimUid().equals(claim.uid())) {
                throw failure("ClaimRef got reset for pv \"%s\"".formatted(volume.name()));
            }
        } else if (!claim.annotation(VolumeRules.SELECTED_NODE).equals(node.name())) {
            // This is how a provisioner asks for another node.
            throw failure("provisioning failed for PVC \"%s\"".formatted(claim.name()));
        }
        PersistentVolume bound = volumes.volume(claim.volumeName()).orElse(null);
        if (bound == null) {
            return false;
        }
        checkReach(bound, node);
        return VolumeRules.completed(claim);
    }

    private static void checkReach(PersistentVolume volume, NodeInfo node) {
        if (!volume.reachable(node.name(), node.labels())) {
            throw failure(
                    "pv \"%s\" node affinity doesn't match node \"%s\": no matching NodeSelectorTerms"
                            .formatted(volume.name(), node.name()));
        }
    }

    private static BindingException missing(String step, String kind, KubeObject object) {
        return failure(
                "failed to check %s: %s \"%s\" not found".formatted(step, kind, object.key()));
    }

    private static BindingException failure(String why) {
        return new BindingException("binding volumes: " + why);
    }
}

package io.jarnetes.controllermanager.replicaset;

import io.jarnetes.controllermanager.framework.Adoption;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.DeletionOrder;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.OwnWrites;
import io.jarnetes.controllermanager.framework.OwnedObjects;
import io.jarnetes.controllermanager.framework.PodControl;
import io.jarnetes.controllermanager.framework.Pods;
import io.jarnetes.controllermanager.framework.SlowStart;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.ReplicaSet;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Controls ReplicaSets, and ReplicationControllers, which differ only in their selector. */
public final class ReplicaSetController {

    /** At most this many pods are created or deleted at once. */
    private static final int BURST_REPLICAS = 500;

    private final Resource resource;
    private final Clock clock;
    private final ApiClient client;
    private final Informer sets;
    private final Informer pods;
    private final OwnedObjects owned;
    private final OwnWrites writes;
    private final PodControl control;
    private final Adoption adoption;
    private final Keyed keyed;

    private ReplicaSetController(
            ControllerContext context,
            Resource resource,
            String account,
            Tunable<Integer> workers) {
        this.resource = resource;
        this.clock = context.clock();
        this.client = context.client(account);
        this.sets = context.informer(resource);
        this.pods = context.informer(Resource.PODS);
        this.writes = new OwnWrites(pods, context.monotonic());
        this.control = new PodControl(client, context.events(account, account), writes);
        this.adoption = new Adoption(client, resource, Resource.PODS);
        String queue = resource.equals(Resource.REPLICA_SETS) ? "replicaset" : "replicationmanager";
        this.keyed = new Keyed(context, queue, workers, this::reconcile).watch(sets);
        this.owned = OwnedObjects.follow(sets, pods, keyed::addPaced);
    }

    public static Controller replicaSets(ControllerContext context) {
        return new ReplicaSetController(
                        context,
                        Resource.REPLICA_SETS,
                        "replicaset-controller",
                        Tunable.REPLICA_SET_SYNCS)
                .keyed.start();
    }

    public static Controller replicationControllers(ControllerContext context) {
        return new ReplicaSetController(
                        context,
                        Resource.REPLICATION_CONTROLLERS,
                        "replication-controller",
                        Tunable.REPLICATION_CONTROLLER_SYNCS)
                .keyed.start();
    }

    private void reconcile(String key) {
        ReplicaSet set = sets.get(key).map(ReplicaSet::new).orElse(null);
        if (set == null) {
            writes.forget(key);
            keyed.read(key, 0);
            return;
        }
        if (!writes.settled(key)) {
            // The informer lacks some of our own writes, and wakes us when it has them.
            return;
        }
        LabelSelector selector = set.selector();
        List<Pod> candidates = Pod.all(owned.candidates(set));
        keyed.read(key, candidates.size());
        List<Pod> active =
                adoption.claim(set, selector, candidates.stream().filter(Pod::active).toList());
        ApiException failure = null;
        if (!set.deleting()) {
            try {
                scale(set, active);
            } catch (ApiException e) {
                failure = e;
            }
        }
        writeStatus(set, active, terminating(set, selector, candidates), failure);
        if (failure != null) {
            throw failure;
        }
    }

    private static @Nullable Integer terminating(
            ReplicaSet set, LabelSelector selector, List<Pod> candidates) {
        if (set.isController()) {
            return null;
        }
        return (int)
                candidates.stream()
                        .filter(Pod::terminating)
                        .filter(pod -> pod.controlledBy(set.uid()) && selector.matches(pod))
                        .count();
    }

    private void scale(ReplicaSet set, List<Pod> active) {
        int missing = set.replicas() - active.size();
        if (missing > 0) {
            OwnerReference reference = resource.controllerReference(set);
            SlowStart.run(
                    Math.min(missing, BURST_REPLICAS),
                    () -> {
                        var unused =
                                control.create(
                                        set,
                                        Pods.fromTemplate(set.template(), set.name(), reference));
                    });
        } else if (missing < 0) {
            List<Runnable> deletions = new ArrayList<>();
            int count = Math.min(-missing, BURST_REPLICAS);
            for (Pod pod : DeletionOrder.choose(active, related(set), count, clock.instant())) {
                deletions.add(() -> control.delete(set, pod));
            }
            SlowStart.all(deletions);
        }
    }

    /**
     * The active pods of all sets with the same owner. With them, scaling down can keep the pods of
     * a rollout spread over the nodes. As upstream, a set without an owner has none.
     */
    private List<Pod> related(ReplicaSet set) {
        OwnerReference owner = set.controller();
        if (owner == null) {
            return List.of();
        }
        List<Pod> related = new ArrayList<>();
        for (KubeObject sibling : sets.list(set.namespace())) {
            if (sibling.controlledBy(owner.uid())) {
                Pod.all(owned.of(sibling)).stream().filter(Pod::active).forEach(related::add);
            }
        }
        return related;
    }

    private void writeStatus(
            ReplicaSet set,
            List<Pod> active,
            @Nullable Integer terminating,
            @Nullable ApiException failure) {
        Instant now = clock.instant();
        ObjectNode status = ReplicaSetStatus.compute(set, active, terminating, failure, now);
        Pods.nextAvailable(active, set.minReadySeconds(), now)
                .ifPresent(delay -> keyed.addAfter(set.key(), delay));
        if (Trees.same(status, set.status())) {
            return;
        }
        ObjectNode update = set.copy();
        update.set("status", status);
        try {
            client.update(resource, update, "status");
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
        }
    }
}

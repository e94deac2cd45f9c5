package io.jarnetes.controllermanager.deployment;

import io.jarnetes.controllermanager.framework.Adoption;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.LastWrite;
import io.jarnetes.controllermanager.framework.OwnedObjects;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.Deployment;
import io.jarnetes.kubemodel.objects.workloads.ReplicaSet;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Watches Deployments, ReplicaSets and pods, and carries out what {@link Rollout} decides. */
public final class DeploymentController {

    private static final String ACCOUNT = "deployment-controller";

    private final Clock clock;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer deployments;
    private final Informer sets;
    private final Informer pods;
    private final LastWrite written;
    private final OwnedObjects ownedSets;
    private final Adoption adoption;
    private final Keyed keyed;

    private DeploymentController(ControllerContext context) {
        this.clock = context.clock();
        this.client = context.client(ACCOUNT);
        this.events = context.events(ACCOUNT, ACCOUNT);
        this.deployments = context.informer(Resource.DEPLOYMENTS);
        this.sets = context.informer(Resource.REPLICA_SETS);
        this.pods = context.informer(Resource.PODS);
        this.written = new LastWrite(sets);
        this.adoption = new Adoption(client, Resource.DEPLOYMENTS, Resource.REPLICA_SETS);
        this.keyed =
                new Keyed(context, "deployment", Tunable.DEPLOYMENT_SYNCS, this::reconcile)
                        .watch(deployments);
        this.ownedSets = OwnedObjects.follow(deployments, sets, keyed::add);
        pods.handle(new PodDeletions());
    }

    public static Controller start(ControllerContext context) {
        return new DeploymentController(context).keyed.start();
    }

    private void reconcile(String key) {
        boolean current = written.seen(key);
        Deployment deployment = deployments.get(key).map(Deployment::new).orElse(null);
        if (deployment == null) {
            written.forget(key);
        }
        if (deployment == null || !current) {
            // The informer lags behind our own writes: the counts would lack ReplicaSets that exist
            // already.
            return;
        }
        LabelSelector selector = deployment.selector();
        if (selector.isEverything()) {
            events.warning(
                    deployment,
                    "SelectingAll",
                    "This deployment is selecting all pods. A non-empty selector is required.");
            return;
        }
        List<ReplicaSet> owned =
                adoption.claim(
                        deployment, selector, ReplicaSet.all(ownedSets.candidates(deployment)));
        if (Rollback.requested(deployment)) {
            rollBack(deployment, owned);
            return;
        }
        boolean oldPods = !deployment.rolling() && oldPodsRunning(deployment, owned);
        Instant now = clock.instant();
        perform(deployment, Rollout.step(deployment, owned, oldPods, now));
        DeploymentStatus.nextCheck(deployment, now).ifPresent(delay -> keyed.addAfter(key, delay));
    }

    private void rollBack(Deployment deployment, List<ReplicaSet> owned) {
        // The present template gets its revision first, so that there is a way back to it.
        List<Action> first = Rollout.recordRevision(deployment, owned, clock.instant());
        if (!first.isEmpty()) {
            perform(deployment, first);
            return;
        }
        Rollback rollback = Rollback.of(deployment, owned);
        client.update(Resource.DEPLOYMENTS, rollback.tree());
        if (rollback.done()) {
            events.normal(deployment, rollback.reason(), rollback.message());
        } else {
            events.warning(deployment, rollback.reason(), rollback.message());
        }
    }

    private boolean oldPodsRunning(Deployment deployment, List<ReplicaSet> owned) {
        ReplicaSet current = ReplicaSets.current(deployment, owned);
        for (ReplicaSet set : owned) {
            if (current != null && current.uid().equals(set.uid())) {
                continue;
            }
            if (set.currentReplicas() > 0) {
                return true;
            }
            for (Pod pod : Pod.all(pods.list(deployment.namespace()))) {
                if (pod.controlledBy(set.uid()) && !pod.finished()) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Several writes may change the same ReplicaSet, so each continues from the resourceVersion of
     * the last.
     */
    private void perform(Deployment deployment, List<Action> actions) {
        Map<String, String> versions = new HashMap<>();
        for (Action action : actions) {
            switch (action) {
                case Action.Create create -> {
                    if (!create(deployment, create.tree())) {
                        return;
                    }
                }
                case Action.Update update -> update(deployment, update, versions);
                case Action.Delete delete -> delete(delete.replicaSet());
                case Action.Status status -> status(status.tree());
            }
        }
    }

    private void update(Deployment deployment, Action.Update update, Map<String, String> versions) {
        ObjectNode tree = update.tree();
        String name = Trees.name(tree);
        String version = versions.get(name);
        if (version != null) {
            tree.withObjectProperty("metadata").put("resourceVersion", version);
        }
        KubeObject now = client.update(Resource.REPLICA_SETS, tree);
        versions.put(name, now.resourceVersion());
        written.wrote(deployment.key(), now);
        if (update.from() != update.to()) {
            scaled(deployment, name, update.from(), update.to());
        }
    }

    private void scaled(Deployment deployment, String name, int from, int to) {
        events.normal(
                deployment,
                "ScalingReplicaSet",
                "Scaled %s replica set %s from %d to %d"
                        .formatted(from < to ? "up" : "down", name, from, to));
    }

    private void delete(ReplicaSet set) {
        client.deleteIfThere(Resource.REPLICA_SETS.path(set), null);
    }

    private void status(ObjectNode tree) {
        try {
            client.update(Resource.DEPLOYMENTS, tree, "status");
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
        }
    }

    /**
     * @return whether to go on
     */
    private boolean create(Deployment deployment, ObjectNode tree) {
        String name = Trees.name(tree);
        int size = new ReplicaSet(KubeObject.of(tree)).replicas();
        try {
            written.wrote(
                    deployment.key(),
                    client.create(Resource.REPLICA_SETS, deployment.namespace(), tree));
        } catch (ApiException e) {
            if (e.alreadyExists()) {
                return taken(deployment, name, e);
            }
            if (!e.namespaceTerminating()) {
                refused(deployment, name, e);
            }
            throw e;
        }
        if (size > 0) {
            scaled(deployment, name, 0, size);
        }
        return true;
    }

    /**
     * Whether the name belongs to another template, which counts as a collision. Otherwise an
     * earlier step created our ReplicaSet.
     */
    private boolean taken(Deployment deployment, String name, ApiException failure) {
        ReplicaSet there =
                client.find(Resource.REPLICA_SETS, deployment.namespace(), name)
                        .map(ReplicaSet::new)
                        .orElse(null);
        if (there == null) {
            throw failure;
        }
        if (there.controlledBy(deployment.uid()) && ReplicaSets.sameTemplate(deployment, there)) {
            return false;
        }
        DeploymentStatus status = new DeploymentStatus(deployment, clock.instant());
        status.collided();
        write(status);
        throw failure;
    }

    private void refused(Deployment deployment, String name, ApiException failure) {
        String message =
                "Failed to create new replica set \"" + name + "\": " + failure.getMessage();
        DeploymentStatus status = new DeploymentStatus(deployment, clock.instant());
        status.failed(message);
        write(status);
        events.warning(deployment, "ReplicaSetCreateError", message);
    }

    private void write(DeploymentStatus status) {
        ObjectNode tree = status.edited();
        if (tree != null) {
            status(tree);
        }
    }

    /** Wakes Deployments of the type Recreate, which wait until the last old pod is gone. */
    private final class PodDeletions implements Informer.Handler {

        @Override
        public void added(KubeObject object) {}

        @Override
        public void updated(KubeObject before, KubeObject after) {}

        @Override
        public void deleted(KubeObject pod) {
            KubeObject set = owner(pod, sets, Resource.REPLICA_SETS);
            KubeObject deployment =
                    set == null ? null : owner(set, deployments, Resource.DEPLOYMENTS);
            if (deployment != null && !new Deployment(deployment).rolling()) {
                keyed.add(deployment.key());
            }
        }

        private static @Nullable KubeObject owner(
                KubeObject object, Informer owners, Resource resource) {
            var controller = object.controller();
            if (controller == null || !controller.kind().equals(resource.kind())) {
                return null;
            }
            return owners.get(object.namespace(), controller.name())
                    .filter(found -> found.uid().equals(controller.uid()))
                    .orElse(null);
        }
    }
}

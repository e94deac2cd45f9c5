package io.jarnetes.scheduler;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.scheduler.framework.Diagnosis;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Profile;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.plugins.DynamicResources;
import io.jarnetes.scheduler.plugins.VolumeBinding;
import io.jarnetes.scheduler.queue.Nominator;
import io.jarnetes.scheduler.queue.QueuedPod;
import io.jarnetes.scheduler.queue.SchedulingQueue;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Takes pods from the queue one by one, chooses a node for each, and binds them in the background.
 */
final class SchedulingLoop implements Runnable {

    private static final String NO_NODES = "no nodes available to schedule pods";

    /** How upstream's message ends if a plugin refused the pod before any node was checked. */
    private static final String NO_NODE_TO_FREE = " not found";

    /** The steps of a binding, as upstream's errors name them. */
    private static final String BINDING_VOLUMES = "PreBind plugin \"VolumeBinding\"";

    private static final String RESERVING = "PreBind plugin \"DynamicResources\"";
    private static final String BINDING = "Bind plugin \"DefaultBinder\"";

    /** Choosing nodes is faster than binding, and each unfinished binding holds a thread. */
    static final int MAX_BINDINGS = 500;

    private final Semaphore bindingTurns = new Semaphore(MAX_BINDINGS);
    private final ApiClient client;
    private final Binder binder;
    private final VolumeBinder volumes;
    private final PodStatus status;
    private final Informer pods;
    private final ClaimGate claims;
    private final Siblings siblings;
    private final Cache cache;
    private final SchedulingQueue queue;
    private final Nominator nominator;
    private final Map<String, Profile> profiles;
    private final PodEvents events;
    private final SchedulerMetrics metrics;
    private final RandomGenerator random;
    private final Log log;
    private final Tasks bindings;
    private int start;

    SchedulingLoop(
            ApiClient client,
            Informer pods,
            ClaimGate claims,
            Siblings siblings,
            Cache cache,
            SchedulingQueue queue,
            Nominator nominator,
            Map<String, Profile> profiles,
            PodEvents events,
            SchedulerMetrics metrics,
            RandomGenerator random,
            Clock clock,
            Log log,
            Supervisor supervisor) {
        this.client = client;
        this.bindings = Tasks.of("bindings", supervisor);
        this.binder = new Binder(client.withOwnLimit(), bindings);
        this.volumes = new VolumeBinder(client, cache, bindings);
        this.status = new PodStatus(client, pods, events, clock, log);
        this.pods = pods;
        this.claims = claims;
        this.siblings = siblings;
        this.cache = cache;
        this.queue = queue;
        this.nominator = nominator;
        this.profiles = Map.copyOf(profiles);
        this.events = events;
        this.metrics = metrics;
        this.random = random;
        this.log = log;
    }

    @Override
    public void run() {
        try {
            for (QueuedPod next = queue.take(); next != null; next = queue.take()) {
                one(next);
            }
        } catch (InterruptedException | StoppedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void one(QueuedPod queued) throws InterruptedException {
        PodInfo pod = queued.pod();
        Profile profile = profiles.get(pod.pod().schedulerName());
        KubeObject now =
                pods.get(pod.key()).filter(one -> one.uid().equals(pod.uid())).orElse(null);
        if (profile == null || cache.has(pod.uid()) || now == null) {
            queue.done(pod.uid());
            return;
        }
        boolean known = now.resourceVersion().equals(pod.pod().resourceVersion());
        try {
            schedule(known ? queued : queued.withPod(PodInfo.of(now)), profile);
        } catch (StoppedException e) {
            throw e;
        } catch (RuntimeException e) {
            log.error("Error scheduling pod; retrying", "pod", pod.key(), "err", e);
            metrics.failed(queued);
            queue.failed(queued, true);
        }
    }

    private void schedule(QueuedPod queued, Profile configured) throws InterruptedException {
        PodInfo pod = queued.pod();
        DynamicResources devices = claims.admit(pod.pod()).orElse(null);
        if (devices == null) {
            // As upstream, the pod gets neither a condition nor an event.
            queue.failed(queued.refused(ClaimGate.PLUGIN), false);
            return;
        }
        Profile profile = devices.claims().isEmpty() ? configured : configured.with(devices);
        // This may wait for a first list, so it comes before the snapshot.
        LabelSelector spread = siblings.of(pod.pod());
        Snapshot cluster = cache.snapshot().withNominated(nominator.byNode()).withSiblings(spread);
        int nodes = cluster.nodes().size();
        if (nodes == 0) {
            refuse(queued, Set.of(), NO_NODES, "");
            return;
        }
        start %= nodes;
        Profile.Placement placement = profile.place(pod, cluster, start, random);
        start += placement.looked();
        NodeInfo node = placement.node();
        if (node != null) {
            metrics.searched(queued);
            cache.assume(pod, node.name());
            String kept = nominator.assumed(pod.uid());
            if (!kept.isEmpty() && !kept.equals(node.name())) {
                // The node that was reserved for the pod is free again for pods that had to respect
                // the reservation.
                queue.move(other -> other.pod().priority() <= pod.priority());
            }
            VolumeBinder.Plan plan =
                    volumes.assume(pod, node.name(), VolumeBinding.unbound(pod, node, cluster));
            startBinding(queued, plan, devices, profile);
            return;
        }
        preempt(queued, placement.diagnosis(), devices, profile, cluster);
    }

    private void preempt(
            QueuedPod queued,
            Diagnosis diagnosis,
            DynamicResources devices,
            Profile profile,
            Snapshot cluster) {
        PodInfo pod = queued.pod();
        Preemption.Result preemption = Preemption.find(pod, profile, cluster, diagnosis);
        NodeInfo node = preemption.node();
        String message = diagnosis.message(cluster.nodes().size());
        if (diagnosis.refused() && !diagnosis.plugins().equals(ClaimGate.PLUGIN)) {
            message += NO_NODE_TO_FREE;
        } else {
            message += " " + preemption.message();
            message += node == null && !diagnosis.refused() ? devices.advice() : "";
        }
        String nominated = node == null ? "" : node.name();
        boolean tried = preemption.tried() && !diagnosis.refused();
        refuse(queued, diagnosis.plugins(), message, tried ? nominated : null);
        if (node != null && !evict(pod, node.name(), preemption.victims())) {
            queue.erred(pod.uid());
        }
    }

    private void startBinding(
            QueuedPod queued, VolumeBinder.Plan plan, DynamicResources devices, Profile profile)
            throws InterruptedException {
        // A pod may wait for its volumes for minutes, and mustn't hold up others meanwhile.
        int turns = plan.choices().isEmpty() ? 1 : 0;
        bindingTurns.acquire(turns);
        bindings.start(() -> {
            try {
                bind(queued, plan, devices, profile);
            } finally {
                bindingTurns.release(turns);
            }
        });
    }

    private void bind(
            QueuedPod queued, VolumeBinder.Plan plan, DynamicResources devices, Profile profile) {
        PodInfo pod = queued.pod();
        String node = plan.node();
        String step = BINDING_VOLUMES;
        try {
            if (!plan.choices().isEmpty()) {
                if (!pod.nominatedNode().equals(node)) {
                    // Binding volumes takes a while, so tell others already where the pod is going.
                    status.nominate(pod.pod(), node);
                }
                volumes.bind(plan, profile.limits().binding());
            }
            step = RESERVING;
            binder.reserve(pod.pod(), devices.claims());
            step = BINDING;
            String actual = binder.bind(pod, node);
            queue.done(pod.uid());
            if (!actual.equals(node)) {
                metrics.failed(queued);
                cache.moved(pod, actual);
                queue.move(other -> true);
                return;
            }
            metrics.scheduled(queued);
            events.scheduled(pod.pod(), node);
        } catch (StoppedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            metrics.failed(queued);
            cache.forget(pod.uid());
            if (step.equals(BINDING) && e instanceof ApiException refused && refused.notFound()) {
                queue.done(pod.uid());
            } else {
                unbound(queued, "running " + step + ": " + e.getMessage());
            }
            queue.move(other -> true);
        }
    }

    /** Records that a pod couldn't be bound; it is tried again later. */
    private void unbound(QueuedPod queued, String message) {
        PodInfo pod = queued.pod();
        log.error("Error scheduling pod; retrying", "pod", pod.key(), "err", message);
        status.unscheduled(pod.pod(), "SchedulerError", message, "");
        // Only now, or that write could overwrite the result of the next attempt.
        queue.failed(queued, true);
    }

    /**
     * @param nominated the node reserved for the pod; empty for none, null to keep the present one
     */
    private void refuse(
            QueuedPod queued, Set<String> plugins, String message, @Nullable String nominated) {
        PodInfo pod = queued.pod();
        log.debug("Unable to schedule pod; waiting", "pod", pod.key(), "err", message);
        metrics.searched(queued);
        metrics.unschedulable(queued);
        queue.failed(queued.refused(plugins), false);
        nominator.nominate(pod, nominated == null ? pod.nominatedNode() : nominated);
        if (!status.unscheduled(pod.pod(), "Unschedulable", message, nominated)) {
            queue.erred(pod.uid());
        }
    }

    /**
     * Deletes the victims; once they are gone, the pod is tried again. Pods of lower priority lose
     * their reservation of this node, because they may no longer fit, and look for another one.
     *
     * @return false if a victim couldn't be deleted
     */
    private boolean evict(PodInfo pod, String node, List<PodInfo> all) {
        List<PodInfo> victims = all.stream().filter(victim -> !victim.pod().deleting()).toList();
        if (victims.isEmpty()) {
            return true;
        }
        for (PodInfo other : nominator.byNode().getOrDefault(node, List.of())) {
            if (other.priority() < pod.priority() && !other.nominatedNode().isEmpty()) {
                status.nominate(other.pod(), "");
            }
        }
        return victims.stream().allMatch(victim -> evict(victim, pod, node));
    }

    private boolean evict(PodInfo victim, PodInfo pod, String node) {
        boolean deleted = !volumes.preempt(victim.uid());
        if (deleted) {
            if (!status.disrupted(victim.pod(), pod.pod().schedulerName())) {
                return false;
            }
            try {
                client.delete(Resource.PODS.path(victim.pod()), ApiClient.onlyUid(victim.uid()));
            } catch (ApiException e) {
                log.debug("Error evicting", "pod", victim.key(), "err", e.getMessage());
                return e.notFound();
            }
        }
        events.preempted(victim.pod(), pod.pod(), node, deleted);
        return true;
    }
}

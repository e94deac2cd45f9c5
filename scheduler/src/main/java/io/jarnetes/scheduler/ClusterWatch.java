package io.jarnetes.scheduler;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Volumes;
import io.jarnetes.scheduler.queue.Nominator;
import io.jarnetes.scheduler.queue.SchedulingQueue;
import java.util.Set;

/** Feeds cache and queue from informers, and decides when waiting pods are worth another try. */
final class ClusterWatch {

    private static final Set<String> BY_OTHER_PODS =
            Set.of("InterPodAffinity", "PodTopologySpread");

    private static final Set<String> BY_VOLUMES =
            Set.of("VolumeBinding", "VolumeRestrictions", "VolumeZone", "NodeVolumeLimits");

    private final Cache cache;
    private final SchedulingQueue queue;
    private final Nominator nominator;
    private final Set<String> schedulerNames;

    ClusterWatch(
            Cache cache, SchedulingQueue queue, Nominator nominator, Set<String> schedulerNames) {
        this.cache = cache;
        this.queue = queue;
        this.nominator = nominator;
        this.schedulerNames = Set.copyOf(schedulerNames);
    }

    void follow(Informers informers) {
        informers.of(Resource.NODES).handle(new Nodes());
        informers.of(Resource.NAMESPACES).handle(new Namespaces());
        for (Resource storage : Volumes.RESOURCES) {
            informers.of(storage).handle(new Storage(storage));
        }
        informers.of(Resource.POD_DISRUPTION_BUDGETS).handle(new Budgets());
        informers.of(Resource.PODS).handle(new Pods());
    }

    /** Whether a pod waits for one of the schedulers in our profiles. */
    private boolean ours(Pod pod) {
        return !pod.bound()
                && pod.active()
                && !pod.gated()
                && schedulerNames.contains(pod.schedulerName());
    }

    private final class Pods implements Informer.Handler {

        @Override
        public void added(KubeObject object) {
            Pod pod = new Pod(object);
            if (ours(pod)) {
                PodInfo waiting = PodInfo.of(pod);
                nominator.seen(waiting);
                queue.add(waiting);
            } else {
                placed(pod);
                if (pod.bound()) {
                    queue.moveRefusedBy(BY_OTHER_PODS);
                }
            }
        }

        private void placed(Pod pod) {
            queue.remove(pod.uid());
            denominate(pod);
            if (pod.finished() || !pod.bound()) {
                gone(pod);
            } else if (cache.pod(PodInfo.of(pod))) {
                queue.move(queued -> true);
            }
        }

        /**
         * Ends the reservation of a node for the pod; pods that had to respect it get another try.
         */
        private void denominate(Pod pod) {
            if (nominator.gone(pod.uid())) {
                room(pod);
            }
        }

        private void room(Pod before) {
            int priority = before.priority();
            queue.move(queued -> queued.pod().priority() <= priority);
        }

        @Override
        public void updated(KubeObject old, KubeObject now) {
            Pod before = new Pod(old);
            Pod after = new Pod(now);
            if (before.bound() && !after.bound()) {
                // Somebody has restored the pod in etcd.
                gone(before);
            }
            if (ours(after)) {
                PodInfo pod = PodInfo.of(after);
                boolean wanted =
                        !ours(before)
                                || !Trees.same(
                                        before.at("status", "resourceClaimStatuses"),
                                        after.at("status", "resourceClaimStatuses"))
                                || !Trees.same(before.spec(), after.spec())
                                || !before.labels().equals(after.labels());
                if (cache.has(after.uid())) {
                    // The pod is assumed on a node already, and its binding is in progress.
                    return;
                }
                nominator.seen(PodInfo.of(before), pod);
                if (wanted) {
                    queue.changed(pod);
                } else {
                    queue.refresh(pod);
                }
                String nominated = before.nominatedNodeName();
                if (!nominated.isEmpty() && !nominated.equals(pod.nominatedNode())) {
                    room(before);
                }
                return;
            }
            boolean bound = !before.bound() && after.bound();
            placed(after);
            // A pod that is being deleted no longer counts for the spread of others.
            if (bound
                    || before.deleting() != after.deleting()
                    || !before.labels().equals(after.labels())) {
                queue.moveRefusedBy(BY_OTHER_PODS);
            }
        }

        @Override
        public void deleted(KubeObject object) {
            Pod pod = new Pod(object);
            queue.remove(pod.uid());
            denominate(pod);
            gone(pod);
        }

        /** Removes a pod; others may get its place. */
        private void gone(Pod pod) {
            if (cache.has(pod.uid())) {
                cache.podGone(pod.uid());
                queue.move(queued -> true);
            }
        }
    }

    private final class Nodes implements Informer.Handler {

        @Override
        public void added(KubeObject node) {
            cache.node(node);
            queue.move(queued -> true);
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            cache.node(after);
            if (!Trees.same(before.spec(), after.spec())
                    || !before.labels().equals(after.labels())
                    || !Trees.same(new Node(before).allocatable(), new Node(after).allocatable())) {
                queue.move(queued -> true);
            }
        }

        @Override
        public void deleted(KubeObject node) {
            cache.nodeGone(node.name());
            // Its domain may be gone, and a pod that waited for room there must look elsewhere.
            queue.move(queued -> true);
        }
    }

    private final class Storage implements Informer.Handler {

        private final Resource resource;

        Storage(Resource resource) {
            this.resource = resource;
        }

        @Override
        public void added(KubeObject object) {
            cache.volumes().put(resource, object);
            retry();
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            added(after);
        }

        @Override
        public void deleted(KubeObject object) {
            cache.volumes().remove(resource, object);
            retry();
        }

        private void retry() {
            queue.moveRefusedBy(BY_VOLUMES);
        }
    }

    /**
     * Disruption budgets don't make pods schedulable, so they wake none; they only matter for the
     * choice of victims.
     */
    private final class Budgets implements Informer.Handler {

        @Override
        public void added(KubeObject budget) {
            cache.budget(budget);
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            cache.budget(after);
        }

        @Override
        public void deleted(KubeObject budget) {
            cache.budgetGone(budget);
        }
    }

    private final class Namespaces implements Informer.Handler {

        @Override
        public void added(KubeObject namespace) {
            cache.namespace(namespace);
            // Affinity terms select namespaces by their labels.
            queue.moveRefusedBy(BY_OTHER_PODS);
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            if (!before.labels().equals(after.labels())) {
                added(after);
            }
        }

        @Override
        public void deleted(KubeObject namespace) {
            cache.namespaceGone(namespace.name());
        }
    }
}

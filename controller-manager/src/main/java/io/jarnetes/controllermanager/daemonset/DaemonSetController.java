package io.jarnetes.controllermanager.daemonset;

import io.jarnetes.controllermanager.framework.Adoption;
import io.jarnetes.controllermanager.framework.Attempts;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.OwnWrites;
import io.jarnetes.controllermanager.framework.OwnedObjects;
import io.jarnetes.controllermanager.framework.PodControl;
import io.jarnetes.controllermanager.framework.Pods;
import io.jarnetes.controllermanager.framework.Revisions;
import io.jarnetes.controllermanager.framework.SlowStart;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.ControllerRevision;
import io.jarnetes.kubemodel.objects.workloads.DaemonSet;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Watches DaemonSets, pods and nodes, and carries out what {@link DaemonPlan} decides. */
public final class DaemonSetController {

    private static final String ACCOUNT = "daemon-set-controller";
    private static final String COMPONENT = "daemonset-controller";
    private static final int BURST_REPLICAS = 250;

    private final Clock clock;
    private final ApiClient client;
    private final Informer sets;
    private final Informer pods;
    private final Informer nodes;

    private final OwnedObjects owned;
    private final OwnWrites writes;
    private final EventRecorder events;
    private final FailedBackoff backoffs;
    private final PodControl control;
    private final Adoption adoption;
    private final Revisions revisions;
    private final Keyed keyed;

    private DaemonSetController(ControllerContext context) {
        this.clock = context.clock();
        this.client = context.client(ACCOUNT);
        this.sets = context.informer(Resource.DAEMON_SETS);
        this.pods = context.informer(Resource.PODS);
        this.nodes = context.informer(Resource.NODES);
        this.writes = new OwnWrites(pods, context.monotonic());
        this.events = context.events(COMPONENT, ACCOUNT);
        this.backoffs = new FailedBackoff(context.monotonic());
        this.control = new PodControl(client, events, writes);
        this.adoption = new Adoption(client, Resource.DAEMON_SETS, Resource.PODS);
        this.keyed =
                new Keyed(context, "daemonset", Tunable.DAEMON_SET_SYNCS, this::reconcile)
                        .watch(sets);
        this.revisions =
                new Revisions(
                        client, context.informer(Resource.CONTROLLER_REVISIONS), sets, keyed::add);
        this.owned = OwnedObjects.follow(sets, pods, keyed::addPaced);
        nodes.handle(new NodeHandler());
    }

    public static Controller start(ControllerContext context) {
        return new DaemonSetController(context).keyed.start();
    }

    private void reconcile(String key) {
        // Ask this before reading the pods: then they include at least our own writes.
        boolean settled = writes.settled(key);
        DaemonSet set = sets.get(key).map(DaemonSet::new).orElse(null);
        if (set == null) {
            writes.forget(key);
            keyed.read(key, 0);
            return;
        }
        if (set.deleting() || !settled) {
            return;
        }
        List<Pod> mine = adoption.claim(set, set.selector(), Pod.all(owned.candidates(set)));
        List<ControllerRevision> history = revisions.of(set);
        Revisions.Current found = revisions.current(set, history);
        String hash = revisions.label(found.revision());
        List<Node> all = Node.all(nodes.list());
        keyed.read(key, all.size());
        DaemonPlan.Decision decision =
                new DaemonPlan(set, mine, hash, clock.instant(), node -> backoffs.left(set, node))
                        .decide(all);
        Duration again = decision.again();
        if (again != null) {
            keyed.addAfter(key, again);
        }
        ObjectNode status = decision.status();
        if (found.collisions() > 0) {
            status.put("collisionCount", found.collisions());
        }
        Set<String> live = new HashSet<>(Set.of(hash));
        mine.forEach(pod -> live.add(pod.label(Revisions.HASH_LABEL)));
        Attempts attempts = new Attempts();
        attempts.run(() -> create(set, decision.create(), hash));
        attempts.run(() -> delete(set, decision));
        attempts.run(() -> client.updateStatus(Resource.DAEMON_SETS, set, status));
        attempts.run(() -> revisions.truncate(set, history, live));
        attempts.finish();
    }

    private void delete(DaemonSet set, DaemonPlan.Decision decision) {
        for (DaemonPlan.Event event : decision.events()) {
            if (event.warning()) {
                events.warning(set, event.reason(), event.message());
            } else {
                events.normal(set, event.reason(), event.message());
            }
        }
        decision.failed().forEach(node -> backoffs.failed(set, node));
        List<Runnable> deletions = new ArrayList<>();
        decision.delete().stream()
                .limit(BURST_REPLICAS)
                .forEach(pod -> deletions.add(() -> control.delete(set, pod)));
        SlowStart.all(deletions);
    }

    private void create(DaemonSet set, List<String> onNodes, String hash) {
        Deque<String> left = new ArrayDeque<>(onNodes);
        SlowStart.run(
                Math.min(left.size(), BURST_REPLICAS),
                () -> {
                    String node;
                    synchronized (left) {
                        node = left.removeFirst();
                    }
                    var unused = control.create(set, pod(set, node, hash));
                });
    }

    private static ObjectNode pod(DaemonSet set, String node, String hash) {
        ObjectNode pod =
                Pods.fromTemplate(
                        set.template(), set.name(), Resource.DAEMON_SETS.controllerReference(set));
        ObjectNode labels = pod.withObjectProperty("metadata").withObjectProperty("labels");
        labels.put(Revisions.HASH_LABEL, hash);
        Long generation = DaemonPods.generation(set);
        if (generation != null) {
            labels.put(DaemonPods.GENERATION_LABEL, generation.toString());
        }
        ObjectNode spec = pod.withObjectProperty("spec");
        spec.set("tolerations", NodeFit.tolerations(set.templatePod()));
        NodeFit.pin(spec, node);
        return pod;
    }

    /** Passes on changes of labels and taints; heartbeats don't matter here. */
    private final class NodeHandler implements Informer.Handler {

        private void all() {
            sets.list().forEach(set -> keyed.add(set.key()));
        }

        @Override
        public void added(KubeObject node) {
            all();
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            if (!before.labels().equals(after.labels())
                    || !Trees.same(before.spec(), after.spec())) {
                all();
            }
        }

        @Override
        public void deleted(KubeObject node) {
            all();
        }
    }
}

package io.jarnetes.controllermanager.nodelifecycle;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Deletes pods from nodes whose NoExecute taints they don't tolerate, or only tolerated for a time
 * that is over.
 */
public final class TaintEviction {

    private static final String ACCOUNT = "node-controller";
    private static final String COMPONENT = "taint-eviction-controller";
    private static final int WORKERS = 8;

    private final Clock clock;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer nodes;
    private final Informer pods;
    private final Keyed keyed;

    private TaintEviction(ControllerContext context) {
        this.clock = context.clock();
        this.client = context.client(ACCOUNT);
        this.events = context.events(COMPONENT, ACCOUNT);
        this.nodes = context.informer(Resource.NODES);
        this.pods = context.informer(Resource.PODS);
        this.keyed = new Keyed(context, "taint-eviction", WORKERS, this::reconcile).needs(nodes);
        pods.index("node", pod -> List.of(new Pod(pod).nodeName()));
        pods.handle(
                Informer.Handler.of(pod -> {
                    if (new Pod(pod).bound()) {
                        keyed.add(pod.key());
                    }
                }));
        nodes.handle(new NodeHandler());
    }

    public static Controller start(ControllerContext context) {
        return new TaintEviction(context).keyed.start();
    }

    /** Wakes the pods of a node only when its taints change. */
    private final class NodeHandler implements Informer.Handler {

        @Override
        public void added(KubeObject node) {
            for (KubeObject pod : pods.byIndex("node", node.name())) {
                keyed.add(pod.key());
            }
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            if (!Trees.same(new Node(before).taintTrees(), new Node(after).taintTrees())) {
                added(after);
            }
        }

        @Override
        public void deleted(KubeObject node) {}
    }

    private void reconcile(String key) {
        Pod pod = pods.get(key).map(Pod::new).orElse(null);
        if (pod == null || pod.deleting()) {
            return;
        }
        Node node = nodes.get(pod.nodeName()).map(Node::new).orElse(null);
        Instant until = node == null ? null : until(pod, node);
        if (until == null) {
            return;
        }
        Duration left = Duration.between(clock.instant(), until);
        if (left.isPositive()) {
            keyed.addAfter(key, left);
            return;
        }
        evict(pod);
    }

    private void evict(Pod pod) {
        events.normal(pod, "TaintManagerEviction", "Marking for deletion Pod " + pod.key());
        try {
            client.patch(
                    Resource.PODS.path(pod, "status"),
                    ApiClient.Patch.STRATEGIC,
                    Json.of(
                            "status",
                            Json.of(
                                    "conditions",
                                    List.of(
                                            Condition.disruptionTarget(
                                                    clock.instant(),
                                                    "DeletionByTaintManager",
                                                    "Taint manager: deleting due to NoExecute"
                                                            + " taint")))));
            client.delete(Resource.PODS.path(pod), ApiClient.onlyUid(pod.uid()));
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
        }
    }

    /**
     * When the pod must be deleted; null for never. The time counts from when the taint was added,
     * or from the pod's creation if that was later.
     */
    static @Nullable Instant until(Pod pod, Node node) {
        Instant first = null;
        List<Toleration> tolerations = pod.tolerations();
        for (JsonNode taint : node.taintTrees()) {
            if (!Taint.of(taint).effect().equals(Taint.NO_EXECUTE)) {
                continue;
            }
            Instant added = Taint.timeAdded(taint).orElse(node.creationTimestamp());
            if (added.isBefore(pod.creationTimestamp())) {
                added = pod.creationTimestamp();
            }
            Optional<Toleration> toleration = Toleration.first(tolerations, Taint.of(taint));
            Long seconds = toleration.isEmpty() ? Long.valueOf(0) : toleration.get().seconds();
            if (seconds == null) {
                continue;
            }
            Instant end = added.plusSeconds(Math.max(0, seconds));
            first = first == null || end.isBefore(first) ? end : first;
        }
        return first;
    }
}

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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Deletes pods from nodes whose NoExecute taints they don't tolerate, or only tolerated for a time
 * that is over.
 */
public final class TaintEviction {

    private static final String ACCOUNT = "node-controller";
    private static final String COMPONENT = "taint-eviction-controller";
    private static final int WORKERS = 8;
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

    private final Clock clock;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer nodes;
    private final Informer pods;
    private final Keyed keyed;

    /**
     * When each pod was first seen under a taint. The taint can't tell: those of {@code kubectl
     * taint} have no time. So a restart begins the time anew, as upstream's does.
     */
    private final Map<String, Tainted> tainted = new ConcurrentHashMap<>();

    private record Tainted(String uid, Instant since, String nodeVersion) {}

    private TaintEviction(ControllerContext context) {
        this.clock = context.clock();
        this.client = context.client(ACCOUNT);
        this.events = context.events(COMPONENT, ACCOUNT);
        this.nodes = context.informer(Resource.NODES);
        this.pods = context.informer(Resource.PODS);
        this.keyed = new Keyed(context, "noexec_taint_pod", WORKERS, this::reconcile);
        pods.index("node", pod -> List.of(new Pod(pod).nodeName()));
        pods.handle(
                Informer.Handler.of(pod -> {
                    if (new Pod(pod).bound()) {
                        keyed.add(pod.key());
                    }
                }));
        nodes.handle(new NodeHandler());
        context.beforeAdvance(() -> catchUp(context.manager().withTimeout(CATCH_UP_TIMEOUT)));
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
        public void deleted(KubeObject node) {
            added(node);
        }
    }

    /** A test may taint a node and move the time at once, before the informer has the taint. */
    private void catchUp(ApiClient reader) {
        for (ObjectNode item : Trees.objects(reader.get(Resource.NODES.path()), "items")) {
            Node node = new Node(KubeObject.of(item));
            for (Pod pod : Pod.all(pods.byIndex("node", node.name()))) {
                if (tolerated(pod, node) != null) {
                    firstSeen(pod, node);
                    keyed.add(pod.key());
                }
            }
        }
    }

    private Instant firstSeen(Pod pod, Node node) {
        Tainted now = new Tainted(pod.uid(), clock.instant(), node.resourceVersion());
        return tainted.merge(
                        pod.key(), now, (first, next) -> first.uid.equals(next.uid) ? first : next)
                .since;
    }

    private void reconcile(String key) {
        Pod pod = pods.get(key).map(Pod::new).orElse(null);
        if (pod == null || pod.deleting()) {
            tainted.remove(key);
            return;
        }
        Tainted known = tainted.get(key);
        boolean caughtUp = known != null && nodes.reached(known.nodeVersion);
        Node node = nodes.get(pod.nodeName()).map(Node::new).orElse(null);
        Duration tolerated = node == null ? null : tolerated(pod, node);
        if (node == null || tolerated == null) {
            if (caughtUp) {
                tainted.remove(key);
                events.normal(pod, "TaintManagerEviction", "Cancelling deletion of Pod " + key);
            }
            return;
        }
        Instant end = firstSeen(pod, node).plus(tolerated);
        Duration left = Duration.between(clock.instant(), end);
        if (left.isPositive()) {
            keyed.addAfter(key, left);
            // Time may have been moved since the delay was computed.
            if (!clock.instant().isBefore(end)) {
                keyed.add(key);
            }
        } else {
            evict(pod);
        }
    }

    private void evict(Pod pod) {
        events.normal(pod, "TaintManagerEviction", "Marking for deletion Pod " + pod.key());
        try {
            client.patch(
                    Resource.PODS.path(pod, "status"),
                    ApiClient.Patch.STRATEGIC,
                    Json.of(
                            "metadata",
                            Json.of("uid", pod.uid()),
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

    /** How long the pod may stay on the node; null for no limit. */
    static @Nullable Duration tolerated(Pod pod, Node node) {
        Duration shortest = null;
        for (Taint taint : node.taints()) {
            if (!taint.effect().equals(Taint.NO_EXECUTE)) {
                continue;
            }
            Optional<Toleration> toleration = Toleration.first(pod.tolerations(), taint);
            Long seconds = toleration.isEmpty() ? Long.valueOf(0) : toleration.get().seconds();
            if (seconds != null && (shortest == null || seconds < shortest.toSeconds())) {
                shortest =
                        Duration.ofSeconds(Math.clamp(seconds.longValue(), 0, Integer.MAX_VALUE));
            }
        }
        return shortest;
    }
}

package io.jarnetes.controllermanager.nodelifecycle;

import io.jarnetes.base.Rhythm;
import io.jarnetes.base.log.Log;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Lease;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks a node when it changes, and every five seconds. A node is silent when neither its Lease
 * nor its Ready heartbeat changed for the grace period, by this controller's own clock, which
 * doesn't count the time in which the process stood still.
 */
public final class NodeLifecycleController {

    private static final String ACCOUNT = "node-controller";
    private static final int WORKERS = 4;
    private static final List<String> CONDITIONS =
            List.of("Ready", "MemoryPressure", "DiskPressure", "PIDPressure");

    private static final Map<String, String> LABELS_OF_OLD =
            Map.of(
                    "kubernetes.io/os", "beta.kubernetes.io/os",
                    "kubernetes.io/arch", "beta.kubernetes.io/arch");

    /**
     * When this controller last saw a change in a node's Lease or heartbeat.
     *
     * @param lease the renewal time that the informer showed
     * @param stored the renewal time that was last read from the API server
     */
    private record Seen(String lease, String stored, String heartbeat, Instant at) {
        Seen again(String storedNow, Instant now) {
            return new Seen(lease, storedNow, heartbeat, now);
        }
    }

    private final Clock clock;
    private final Clock monotonic;
    private final Log log;
    private final Duration grace;
    private final ApiClient client;
    private final ApiClient manager;
    private final EventRecorder events;
    private final Informer nodes;
    private final Informer pods;
    private final Informer leases;
    private final Duration startupGrace;
    private final Duration period;
    private final Disruption disruption;

    /** Nodes that may get the taint that evicts pods, but don't have it yet. */
    private final Set<String> granted = ConcurrentHashMap.newKeySet();

    private final Map<String, Seen> seen = new ConcurrentHashMap<>();

    /** Nodes that were added, changed or deleted since the zones were last updated. */
    private final Queue<String> changed = new ConcurrentLinkedQueue<>();

    private final Keyed keyed;

    private static final String UNHEARD = "NodeStatusUnknown";
    private static final String NEVER_HEARD = "NodeStatusNeverUpdated";
    private static final Set<String> SILENT = Set.of(UNHEARD, NEVER_HEARD);

    private NodeLifecycleController(ControllerContext context) {
        this.clock = context.clock();
        this.monotonic = context.monotonic();
        this.log = context.log();
        this.grace = context.settings().nodeMonitorGracePeriod();
        this.startupGrace = context.settings().get(Tunable.NODE_STARTUP_GRACE_PERIOD);
        this.period = context.settings().get(Tunable.NODE_MONITOR_PERIOD);
        this.disruption = new Disruption(context.settings());
        this.client = context.client(ACCOUNT);
        this.manager = context.manager();
        this.events = context.events(ACCOUNT, ACCOUNT);
        this.nodes = context.informer(Resource.NODES);
        this.pods = context.informer(Resource.PODS);
        this.leases = context.informer(Resource.LEASES);
        this.keyed = new Keyed(context, "node_lifecycle_controller", WORKERS, this::reconcile);
        pods.index("node", pod -> List.of(new Pod(pod).nodeName()));
        nodes.handle(
                new Informer.Handler() {
                    @Override
                    public void added(KubeObject node) {
                        events.normal(
                                node,
                                "RegisteredNode",
                                "Node %s event: Registered Node %s in Controller"
                                        .formatted(node.name(), node.name()));
                        changed.add(node.name());
                        keyed.add(node.name());
                    }

                    @Override
                    public void updated(KubeObject before, KubeObject after) {
                        changed.add(after.name());
                        keyed.add(after.name());
                    }

                    @Override
                    public void deleted(KubeObject node) {
                        changed.add(node.name());
                        seen.remove(node.name());
                        granted.remove(node.name());
                        events.normal(
                                node,
                                "RemovingNode",
                                "Node %s event: Removing Node %s from Controller"
                                        .formatted(node.name(), node.name()));
                    }
                });
    }

    public static Controller start(ControllerContext context) {
        return new NodeLifecycleController(context).keyed.start();
    }

    private void reconcile(String name) {
        Node node = nodes.get(name).map(Node::new).orElse(null);
        if (node == null) {
            return;
        }
        keyed.addAfter(name, Rhythm.untilNext(period, monotonic));
        if (silent(node)
                && !node.condition("Ready").status().equals("Unknown")
                && confirmedSilent(name)) {
            node = markUnknown(node);
        }
        updateZones(node);
        correct(node);
        // A kubelet that reports itself as not ready takes care of its own pods.
        if (SILENT.contains(node.condition("Ready").reason())) {
            markPodsNotReady(node);
        }
    }

    /**
     * Updates the state of the zones after a change. Workers wait for each other here, so that none
     * decides about evictions by a state that another one is just replacing.
     *
     * @param node newer than the informer's after our own write, but older if the node has changed
     *     since the worker read it
     */
    private synchronized void updateZones(Node node) {
        boolean ahead = !nodes.reached(node.resourceVersion());
        List<Node> present = new ArrayList<>();
        List<String> deleted = new ArrayList<>();
        // The informer may show a change of this node before its handler has reported it.
        for (String name = node.name(); name != null; name = changed.poll()) {
            Node known = nodes.get(name).map(Node::new).orElse(null);
            if (known == null) {
                deleted.add(name);
            } else {
                present.add(ahead && name.equals(node.name()) ? node : known);
            }
        }
        if (disruption.observe(present, deleted)) {
            log.info(
                    "Controller detected that some Nodes are Ready. Exiting master disruption"
                            + " mode");
            // No node could be heard in that time, so none counts as silent.
            Instant again = monotonic.instant();
            seen.replaceAll((silent, last) -> last.again(last.stored(), again));
        }
    }

    /** Whether the node may get the taint that evicts its pods; if not, checks it again later. */
    private boolean evicts(Node node) {
        if (disruption.everywhere()) {
            return false;
        }
        if (!NodeTaints.evictionMissing(node)) {
            granted.remove(node.name());
            return true;
        }
        if (granted.contains(node.name())) {
            return true;
        }
        Duration wait = disruption.ask(Disruption.zone(node), monotonic.instant());
        if (wait.isPositive()) {
            keyed.addAfter(node.name(), wait);
            return false;
        }
        return granted.add(node.name());
    }

    /** Corrects the taints, and the old labels that must equal the new ones. */
    private void correct(Node node) {
        ArrayNode taints = NodeTaints.corrected(node, evicts(node), clock.instant());
        if (taints == null && labelled(node)) {
            return;
        }
        ObjectNode tree = node.copy();
        if (taints != null && taints.isEmpty()) {
            tree.withObjectProperty("spec").remove("taints");
        } else if (taints != null) {
            tree.withObjectProperty("spec").set("taints", taints);
        }
        LABELS_OF_OLD.forEach((now, old) -> {
            String value = node.label(now);
            if (!value.isEmpty()) {
                tree.withObjectProperty("metadata").withObjectProperty("labels").put(old, value);
            }
        });
        if (!Trees.same(tree, node.tree())) {
            client.update(Resource.NODES, tree);
        }
    }

    private static boolean labelled(Node node) {
        return LABELS_OF_OLD.entrySet().stream()
                .allMatch(entry -> {
                    String value = node.label(entry.getKey());
                    return value.isEmpty() || value.equals(node.label(entry.getValue()));
                });
    }

    private boolean silent(Node node) {
        String lease =
                leases.get(Lease.NODE_NAMESPACE, node.name())
                        .map(found -> new Lease(found).renewTime())
                        .orElse("");
        Condition ready = node.condition("Ready");
        String heartbeat = ready.lastHeartbeatTime();
        Instant now = monotonic.instant();
        Seen last =
                seen.compute(
                        node.name(),
                        (name, before) ->
                                before != null
                                                && before.lease().equals(lease)
                                                && before.heartbeat().equals(heartbeat)
                                        ? before
                                        : new Seen(lease, lease, heartbeat, now));
        return last.at().plus(ready.exists() ? grace : startupGrace).isBefore(now);
    }

    /**
     * Asks the API server whether the node's Lease is really unchanged, because on a busy machine
     * the informer can be far behind. If it has changed, the grace period begins again. It does so
     * too if the server doesn't answer, since the node then can't renew its Lease either.
     */
    private boolean confirmedSilent(String name) {
        Seen last = seen.get(name);
        if (last == null) {
            return false;
        }
        String stored = last.stored();
        try {
            stored = storedRenewal(name);
            if (stored.equals(last.stored())) {
                return true;
            }
        } catch (ApiException e) {
            log.error("Can't read the lease of a silent node", "node", name, "err", e.getMessage());
        }
        seen.replace(name, last.again(stored, monotonic.instant()));
        return false;
    }

    /** Reads by a list, because the manager's role allows that for all Leases, but not a get. */
    private String storedRenewal(String name) {
        String path =
                Resource.LEASES.path(Lease.NODE_NAMESPACE)
                        + "?fieldSelector=metadata.name%3D"
                        + name;
        return manager.get(path).path("items").path(0) instanceof ObjectNode lease
                ? new Lease(KubeObject.of(lease)).renewTime()
                : "";
    }

    /** A copy of the node with the status that it gets when its kubelet has become silent. */
    public static ObjectNode unknown(Node node, Instant since) {
        ObjectNode tree = node.copy();
        ObjectNode status = tree.withObjectProperty("status");
        String now = KubeObject.time(since);
        for (String type : CONDITIONS) {
            ObjectNode condition = condition(status, type);
            boolean never = condition == null;
            if (condition == null) {
                condition = status.withArrayProperty("conditions").addObject().put("type", type);
                condition.put("lastHeartbeatTime", KubeObject.time(node.creationTimestamp()));
            }
            if (Trees.text(condition, "status").equals("Unknown")) {
                continue;
            }
            condition.put("status", "Unknown");
            condition.put("reason", never ? NEVER_HEARD : UNHEARD);
            condition.put(
                    "message",
                    never
                            ? "Kubelet never posted node status."
                            : "Kubelet stopped posting node status.");
            condition.put("lastTransitionTime", now);
        }
        return tree;
    }

    private Node markUnknown(Node node) {
        ObjectNode tree = unknown(node, clock.instant());
        log.info("Node is unresponsive", "node", node.name());
        Node marked = new Node(client.update(Resource.NODES, tree, "status"));
        if (node.ready()) {
            events.normal(
                    node, "NodeNotReady", "Node " + node.name() + " status is now: NodeNotReady");
        }
        return marked;
    }

    /** The condition as a tree to edit; null where there is none. */
    private static @Nullable ObjectNode condition(ObjectNode status, String type) {
        return Condition.of(status, type).tree() instanceof ObjectNode there ? there : null;
    }

    /** Marks pods as not ready, so that Services stop sending traffic to them. */
    private void markPodsNotReady(Node node) {
        for (Pod pod : Pod.all(pods.byIndex("node", node.name()))) {
            if (!pod.ready()) {
                continue;
            }
            ObjectNode tree = pod.copy();
            ObjectNode ready = condition(tree.withObjectProperty("status"), "Ready");
            if (ready == null) {
                continue;
            }
            ready.put("status", "False");
            ready.put("lastTransitionTime", KubeObject.time(clock.instant()));
            try {
                client.update(Resource.PODS, tree, "status");
                events.warning(pod, "NodeNotReady", "Node is not ready");
            } catch (ApiException e) {
                if (!e.notFound() && !e.conflict()) {
                    throw e;
                }
            }
        }
    }
}

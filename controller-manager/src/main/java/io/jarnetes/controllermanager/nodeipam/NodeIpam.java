package io.jarnetes.controllermanager.nodeipam;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.syntax.AddressRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Sets {@code spec.podCIDRs} of Nodes that have none. */
public final class NodeIpam {

    private static final String ACCOUNT = "node-controller";

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer nodes;
    private final List<RangePool> pools;
    private final List<AddressRange> services;
    private final Keyed keyed;

    /**
     * Ranges that the informer doesn't show yet, by the Node's UID. They stay after a failed write,
     * which may have been stored all the same.
     */
    private final Map<String, List<AddressRange>> promised = new HashMap<>();

    private NodeIpam(ControllerContext context) {
        this.client = context.client(ACCOUNT);
        this.events = context.events("cidrAllocator", ACCOUNT);
        this.nodes = context.informer(Resource.NODES);
        this.pools = RangeFlags.pools(context.settings());
        this.services = RangeFlags.services(context.settings());
        this.keyed = new Keyed(context, "nodeipam", 1, this::reconcile).watch(nodes);
    }

    public static Controller start(ControllerContext context) {
        return new NodeIpam(context).keyed.start();
    }

    /**
     * @throws IllegalArgumentException if the flags for ranges are wrong
     */
    public static void check(Settings settings) {
        RangeFlags.pools(settings);
        RangeFlags.services(settings);
    }

    private void reconcile(String key) {
        Node node = nodes.get(key).map(Node::new).orElse(null);
        if (node == null) {
            // Others may be waiting for the deleted Node's range.
            Node.all(nodes.list()).stream()
                    .filter(NodeIpam::waits)
                    .map(Node::key)
                    .forEach(keyed::add);
        } else if (waits(node)) {
            List<AddressRange> ranges =
                    promised.containsKey(node.uid()) ? promised.get(node.uid()) : free();
            if (ranges.size() < pools.size()) {
                report(node, "CIDRNotAvailable");
                return;
            }
            promised.put(node.uid(), ranges);
            write(node, ranges.stream().map(AddressRange::toString).toList());
        }
    }

    private static boolean waits(Node node) {
        return node.podCidrs().isEmpty() && !node.deleting();
    }

    /** A range of each pool that has one left. */
    private List<AddressRange> free() {
        List<AddressRange> taken = new ArrayList<>(services);
        Set<String> without = new HashSet<>();
        for (Node node : Node.all(nodes.list())) {
            node.podCidrs().forEach(cidr -> parse(cidr).ifPresent(taken::add));
            if (node.podCidrs().isEmpty()) {
                without.add(node.uid());
            }
        }
        promised.keySet().retainAll(without);
        promised.values().forEach(taken::addAll);
        return pools.stream().flatMap(pool -> pool.free(taken).stream()).toList();
    }

    /** One Node with a range that can't be read must not keep the others from getting theirs. */
    private static Optional<AddressRange> parse(String cidr) {
        try {
            return Optional.of(AddressRange.parse(cidr));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private void write(Node node, List<String> ranges) {
        ObjectNode spec = Json.of("podCIDR", ranges.getFirst(), "podCIDRs", ranges);
        try {
            client.patch(
                    Resource.NODES.path(node),
                    ApiClient.Patch.MERGE,
                    Json.of("metadata", Json.of("uid", node.uid()), "spec", spec));
        } catch (ApiException e) {
            if (!e.notFound()) {
                report(node, "CIDRAssignmentFailed");
                throw e;
            }
        }
    }

    private void report(Node node, String reason) {
        events.normal(node, reason, "Node %s status is now: %s".formatted(node.name(), reason));
    }
}

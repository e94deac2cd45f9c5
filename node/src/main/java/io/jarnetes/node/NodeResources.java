package io.jarnetes.node;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a Node's capacity and allocatable resources as a kubelet does. The machine decides about
 * its own resources. Any other that somebody adds to the capacity is all allocatable.
 */
final class NodeResources {

    private NodeResources() {}

    /**
     * A patch for the Node's status, which is empty if nothing has to change.
     *
     * @param starting whether the node has just started. A kubelet then removes the sizes of huge
     *     pages that its machine lacks, but keeps extended resources
     */
    static ObjectNode corrections(Node node, boolean starting) {
        Map<String, Quantity> capacity = PodResources.quantities(node.capacity());
        Map<String, Quantity> allocatable = PodResources.quantities(node.allocatable());
        if (starting) {
            capacity.keySet().removeIf(NodeResources::isHugePages);
            allocatable.keySet().removeIf(NodeResources::isHugePages);
        }
        capacity.putAll(PodResources.quantities(NodeObject.capacity()));
        allocatable.keySet().removeIf(PodResources::extended);
        allocatable.putAll(capacity);
        allocatable.putAll(PodResources.quantities(NodeObject.allocatable()));
        capacity.forEach((name, amount) -> {
            if (isHugePages(name)) {
                allocatable.merge("memory", amount, NodeResources::remainder);
            }
        });
        ObjectNode patch =
                Json.of(
                        "capacity", changes(node.capacity(), capacity),
                        "allocatable", changes(node.allocatable(), allocatable));
        return patch.removeIf(JsonNode::isEmpty);
    }

    private static boolean isHugePages(String resource) {
        return resource.startsWith(PodResources.HUGE_PAGES);
    }

    private static Quantity remainder(Quantity whole, Quantity part) {
        return whole.compareTo(part) > 0 ? whole.minus(part) : Quantity.ZERO;
    }

    private static ObjectNode changes(JsonNode present, Map<String, Quantity> wanted) {
        ObjectNode patch = Trees.object();
        present.propertyNames().forEach(patch::putNull);
        wanted.forEach((name, amount) -> {
            if (present.has(name) && Quantity.at(present, name).compareTo(amount) == 0) {
                patch.remove(name);
            } else {
                patch.put(name, amount.toString());
            }
        });
        return patch;
    }
}

package io.jarnetes.kubemodel.objects;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.NodeImage;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A node. */
public final class Node extends KubeObject {

    public Node(KubeObject object) {
        super(object);
    }

    public static List<Node> all(List<? extends KubeObject> objects) {
        return objects.stream().map(Node::new).toList();
    }

    /** Whether it is cordoned. */
    public boolean unschedulable() {
        return flag("spec", "unschedulable");
    }

    public List<Taint> taints() {
        return Taint.allOf(taintTrees());
    }

    /** The taints with every field, also those that {@link Taint} leaves out. */
    public JsonNode taintTrees() {
        return at("spec", "taints");
    }

    /** What it has in all, by resource. */
    public JsonNode capacity() {
        return at("status", "capacity");
    }

    /** What it has for pods, by resource. */
    public JsonNode allocatable() {
        return at("status", "allocatable");
    }

    public List<NodeImage> images() {
        return Trees.all(at("status", "images"), NodeImage::new);
    }

    /** Empty if it has none. */
    public String zone() {
        return label("topology.kubernetes.io/zone");
    }

    public boolean ready() {
        return conditionTrue("Ready");
    }

    /** The address ranges of its Pods, one for each IP family. */
    public List<String> podCidrs() {
        return Trees.texts(tree(), "spec", "podCIDRs");
    }
}

package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A workload that keeps pods running from a template. */
public abstract class Workload extends KubeObject {

    Workload(KubeObject object) {
        super(object);
    }

    /** The selector of any workload; a ReplicationController has a plain map of labels. */
    public static LabelSelector selectorOf(KubeObject owner) {
        JsonNode selector = owner.at("spec", "selector");
        return owner.kind().equals("ReplicationController")
                ? LabelSelector.ofLabels(selector)
                : LabelSelector.of(selector);
    }

    /** How many pods any workload should have. */
    public static int replicasOf(KubeObject owner) {
        return owner.number(1, "spec", "replicas");
    }

    public LabelSelector selector() {
        return selectorOf(this);
    }

    public JsonNode selectorTree() {
        return at("spec", "selector");
    }

    public JsonNode template() {
        return at("spec", "template");
    }

    /** The template, read as a pod. */
    public Pod templatePod() {
        return new Pod(
                KubeObject.of(template() instanceof ObjectNode there ? there : Trees.object()));
    }

    /** The labels that its pods get. */
    public JsonNode templateLabels() {
        return at("spec", "template", "metadata", "labels");
    }

    /** How long a pod must have been ready to count as available. */
    public int minReadySeconds() {
        return number(0, "spec", "minReadySeconds");
    }
}

package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** A volume of a pod's spec. */
public record PodVolume(JsonNode tree) {

    public String name() {
        return Trees.text(tree, "name");
    }

    /** Whether it gets a claim of its own, which is deleted with the pod. */
    public boolean ephemeral() {
        return Trees.present(tree, "ephemeral");
    }

    /** The template of the claim of an ephemeral volume. */
    public JsonNode claimTemplate() {
        return Trees.at(tree, "ephemeral", "volumeClaimTemplate");
    }

    /** The claim that it names; empty for none. */
    public String claimName() {
        return Trees.text(tree, "persistentVolumeClaim", "claimName");
    }

    /** The claim that it names or that is made for it; empty for none. */
    public String claimName(KubeObject pod) {
        return ephemeral() ? pod.name() + "-" + name() : claimName();
    }
}

package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;

/** The size of anything that can be scaled, as the subresource {@code scale} shows it. */
public final class Scale extends KubeObject {

    public Scale(KubeObject object) {
        super(object);
    }

    public int replicas() {
        return number(0, "spec", "replicas");
    }

    /** How many replicas exist. */
    public int observedReplicas() {
        return number(0, "status", "replicas");
    }

    /** Selects the pods; in text form. */
    public String selector() {
        return text("status", "selector");
    }
}

package io.jarnetes.kubemodel.objects;

import io.jarnetes.kubemodel.KubeObject;
import tools.jackson.databind.JsonNode;

/** A ResourceQuota. */
public final class ResourceQuota extends KubeObject {

    public ResourceQuota(KubeObject object) {
        super(object);
    }

    /** The limits by name. */
    public JsonNode hard() {
        return at("spec", "hard");
    }
}

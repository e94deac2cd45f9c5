package io.jarnetes.kubemodel.objects;

import io.jarnetes.kubemodel.KubeObject;

/** A Secret. */
public final class Secret extends KubeObject {

    public Secret(KubeObject object) {
        super(object);
    }

    public String type() {
        return text("type");
    }

    /** The value of a key in base64; empty if there is no such key. */
    public String data(String key) {
        return text("data", key);
    }
}

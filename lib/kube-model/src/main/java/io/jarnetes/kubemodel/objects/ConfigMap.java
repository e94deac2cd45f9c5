package io.jarnetes.kubemodel.objects;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.Map;

/** A ConfigMap. */
public final class ConfigMap extends KubeObject {

    public ConfigMap(KubeObject object) {
        super(object);
    }

    public Map<String, String> data() {
        return Trees.map(tree(), "data");
    }
}

package io.jarnetes.kubemodel.objects.networking;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** An EndpointSlice. */
public final class EndpointSlice extends KubeObject {

    public EndpointSlice(KubeObject object) {
        super(object);
    }

    public static List<EndpointSlice> all(List<? extends KubeObject> objects) {
        return objects.stream().map(EndpointSlice::new).toList();
    }

    /** IPv4 or IPv6. */
    public String addressType() {
        return text("addressType");
    }

    public JsonNode ports() {
        return at("ports");
    }

    public List<JsonNode> endpoints() {
        return Trees.items(tree(), "endpoints");
    }
}

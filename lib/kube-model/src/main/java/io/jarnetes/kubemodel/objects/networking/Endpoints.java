package io.jarnetes.kubemodel.objects.networking;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.EndpointSubset;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The Endpoints of a Service. */
public final class Endpoints extends KubeObject {

    public Endpoints(KubeObject object) {
        super(object);
    }

    public JsonNode subsetTrees() {
        return at("subsets");
    }

    public List<EndpointSubset> subsets() {
        return Trees.all(subsetTrees(), EndpointSubset::new);
    }
}

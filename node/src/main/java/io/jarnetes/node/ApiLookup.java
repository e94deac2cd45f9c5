package io.jarnetes.node;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Optional;

/** Reads what the pods of one namespace refer to, with their node's permissions. */
record ApiLookup(ApiClient client, String namespace) implements References.Lookup {

    @Override
    public Optional<KubeObject> find(Resource resource, String name) {
        try {
            return client.find(resource, namespace, name);
        } catch (ApiException e) {
            String message = String.valueOf(e.getMessage());
            // The Node authorizer may learn of a binding a moment later than the node.
            throw message.contains("no relationship found") ? ApiException.retryLater(message) : e;
        }
    }

    @Override
    public List<KubeObject> trustBundles(String signerName) {
        String query = "?fieldSelector=" + Resource.escape("spec.signerName=" + signerName);
        try {
            return Trees.objects(client.get(Resource.CLUSTER_TRUST_BUNDLES.path() + query), "items")
                    .stream()
                    .map(KubeObject::of)
                    .toList();
        } catch (ApiException e) {
            if (e.notFound()) {
                return List.of();
            }
            throw e;
        }
    }
}

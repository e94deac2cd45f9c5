package io.jarnetes.node;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * @param objects by {@code Kind/name}
 */
record FakeLookup(Map<String, KubeObject> objects) implements References.Lookup {

    @Override
    public Optional<KubeObject> find(Resource resource, String name) {
        return Optional.ofNullable(objects.get(resource.kind() + "/" + name));
    }

    @Override
    public List<KubeObject> trustBundles(String signerName) {
        return objects.values().stream()
                .filter(one -> one.text("spec", "signerName").equals(signerName))
                .toList();
    }
}

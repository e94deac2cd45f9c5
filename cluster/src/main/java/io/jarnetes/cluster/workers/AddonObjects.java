package io.jarnetes.cluster.workers;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the objects of the add-ons that are wanted, and deletes those of the others.
 *
 * <p>An object that exists is left as it is, and only those with our label are deleted, because a
 * user may install the same program under the same names.
 *
 * @param signedKubelets whether the cluster's CA has signed the kubelets' serving certificates.
 *     Under kubeadm, each kubelet signs its own
 */
record AddonObjects(ApiClient client, boolean signedKubelets) {

    private static final String LABEL = "jarnetes.io/addon";

    /** Lists what may have to be removed, so that a start without add-ons takes one request. */
    private static final String RECORD = "jarnetes-addons";

    private static final String NAMESPACE = "kube-system";
    private static final String RECORD_PATH = Resource.CONFIG_MAPS.path(NAMESPACE, RECORD);

    /**
     * @throws ApiException to be called again
     */
    void install(Set<Addon> wanted) throws IOException {
        Set<Addon> before = recorded();
        for (Addon addon : before) {
            if (!wanted.contains(addon)) {
                remove(addon);
            }
        }
        if (!before.equals(wanted)) {
            record(wanted);
        }
        for (Addon addon : wanted) {
            for (KubeObject object : objects(addon)) {
                ObjectNode tree = object.copy();
                tree.withObject("/metadata/labels").put(LABEL, addon.text());
                ClusterObjects.createIfMissing(client, KubeObject.of(tree));
            }
        }
    }

    private Set<Addon> recorded() {
        List<String> names =
                client.find(Resource.CONFIG_MAPS, NAMESPACE, RECORD)
                        .map(map -> List.of(map.text("data", "addons").split(",")))
                        .orElse(List.of());
        Set<Addon> found = EnumSet.allOf(Addon.class);
        found.removeIf(addon -> !names.contains(addon.text()));
        return found;
    }

    private void record(Set<Addon> addons) {
        if (addons.isEmpty()) {
            client.deleteIfThere(RECORD_PATH, null);
            return;
        }
        String names = addons.stream().map(Addon::text).collect(Collectors.joining(","));
        ObjectNode map = Json.of("apiVersion", "v1", "kind", "ConfigMap");
        map.putObject("metadata").put("name", RECORD);
        map.putObject("data").put("addons", names);
        ClusterObjects.apply(client, RECORD_PATH, map);
    }

    private void remove(Addon addon) throws IOException {
        if (addon == Addon.LOAD_BALANCER) {
            LoadBalancers.withdraw(client);
        }
        ObjectNode withPods = Json.of("propagationPolicy", "Background");
        for (KubeObject object : objects(addon).reversed()) {
            Resource resource = ClusterObjects.resource(object);
            client.find(resource, object.namespace(), object.name())
                    .filter(found -> found.labels().containsKey(LABEL))
                    .ifPresent(found -> client.deleteIfThere(resource.path(found), withPods));
        }
    }

    private List<KubeObject> objects(Addon addon) throws IOException {
        String trust =
                signedKubelets
                        ? "--kubelet-certificate-authority=/var/run/secrets/kubernetes.io/serviceaccount/ca.crt"
                        : "--kubelet-insecure-tls";
        return addon == Addon.LOAD_BALANCER
                ? List.of()
                : ClusterObjects.read(addon.text() + ".yaml", Map.of("KUBELET_TRUST", trust));
    }
}

package io.jarnetes.controllermanager.rootca;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.ConfigMap;
import io.jarnetes.kubemodel.objects.Namespace;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Publishes the CA certificate of the apiserver to every active namespace. */
public final class RootCaPublisher {

    private static final String ACCOUNT = "root-ca-cert-publisher";
    private static final String NAME = "kube-root-ca.crt";
    private static final String DESCRIPTION_KEY = "kubernetes.io/description";
    private static final String DESCRIPTION =
            "Contains a CA bundle that can be used to verify the kube-apiserver when using internal"
                    + " endpoints such as the internal service IP or kubernetes.default.svc. No other"
                    + " usage is guaranteed across distributions of Kubernetes clusters.";
    private static final int WORKERS = 5;

    private final ApiClient client;
    private final String certificate;
    private final Informer namespaces;
    private final Informer configMaps;
    private final Keyed keyed;

    private RootCaPublisher(ControllerContext context, String certificate) {
        this.client = context.client(ACCOUNT);
        this.certificate = certificate;
        this.namespaces = context.informer(Resource.NAMESPACES);
        this.configMaps = context.informer(Resource.CONFIG_MAPS, NAME);
        this.keyed =
                new Keyed(context, "root_ca_cert_publisher", WORKERS, this::reconcile)
                        .watch(namespaces)
                        .watch(configMaps, map -> List.of(map.namespace()));
    }

    /** Starts the controller; without a CA certificate it does nothing. */
    public static Controller start(ControllerContext context) {
        String certificate = context.settings().rootCa();
        if (certificate == null) {
            return () -> {};
        }
        return new RootCaPublisher(context, certificate).keyed.start();
    }

    private void reconcile(String name) {
        Namespace namespace = namespaces.get(name).map(Namespace::new).orElse(null);
        if (namespace == null || !namespace.active()) {
            return;
        }
        ConfigMap there = configMaps.get(name, NAME).map(ConfigMap::new).orElse(null);
        try {
            if (there == null) {
                create(name);
            } else if (!there.data().equals(Map.of("ca.crt", certificate))
                    || there.annotation(DESCRIPTION_KEY).isEmpty()) {
                update(there);
            }
        } catch (ApiException e) {
            if (!e.alreadyExists() && !e.namespaceTerminating() && !e.notFound()) {
                throw e;
            }
        }
    }

    private void create(String namespace) {
        client.create(
                Resource.CONFIG_MAPS,
                namespace,
                Json.of(
                        "metadata",
                        Json.of(
                                "name", NAME,
                                "namespace", namespace,
                                "annotations", Json.of(DESCRIPTION_KEY, DESCRIPTION)),
                        "data",
                        Json.of("ca.crt", certificate)));
    }

    private void update(KubeObject map) {
        ObjectNode tree = map.copy();
        tree.set("data", Json.of("ca.crt", certificate));
        tree.withObjectProperty("metadata")
                .withObjectProperty("annotations")
                .put(DESCRIPTION_KEY, DESCRIPTION);
        client.update(Resource.CONFIG_MAPS, tree);
    }
}

package io.jarnetes.controllermanager.rootca;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.text.Digests;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the API server's CA as the only ClusterTrustBundle of its signer. */
public final class TrustBundlePublisher {

    private static final Resource BUNDLES = Resource.CLUSTER_TRUST_BUNDLES;
    private static final String SIGNER = "kubernetes.io/kube-apiserver-serving";
    private static final int HASH_DIGITS = 24;

    /** A server that lacks the resource may be restarted with it, and no event would say so. */
    private static final Duration UNSERVED_PAUSE = Duration.ofMinutes(1);

    private final ApiClient client;
    private final String certificate;
    private final Informers informers;
    private final Informer bundles;
    private final Keyed keyed;

    private TrustBundlePublisher(ControllerContext context, String certificate) {
        this.client = context.client("kube-apiserver-serving-clustertrustbundle-publisher");
        this.certificate = certificate;
        this.informers = context.informers();
        this.bundles = context.informer(BUNDLES);
        this.keyed =
                new Keyed(context, "ca_cert_publisher_cluster_trust_bundles", 1, _ -> reconcile())
                        .watch(bundles, _ -> List.of(SIGNER));
    }

    /** Starts the controller; without a CA certificate it does nothing. */
    public static Controller start(ControllerContext context) {
        String certificate = context.settings().rootCa();
        if (certificate == null) {
            return () -> {};
        }
        Keyed keyed = new TrustBundlePublisher(context, certificate).keyed.start();
        // A new cluster's start doesn't need the bundle, so other controllers go first.
        context.afterFirstRound(() -> keyed.add(SIGNER));
        return keyed;
    }

    private void reconcile() {
        String hash = Digests.sha256Hex(certificate).substring(0, HASH_DIGITS);
        String name = SIGNER.replace('/', ':') + ":" + hash;
        KubeObject there = bundles.get(name).orElse(null);
        if (there == null) {
            create(name);
        } else if (!there.text("spec", "trustBundle").equals(certificate)) {
            ObjectNode tree = there.copy();
            tree.withObjectProperty("spec").put("trustBundle", certificate);
            client.update(BUNDLES, tree);
        }
        for (KubeObject other : bundles.list()) {
            if (other.text("spec", "signerName").equals(SIGNER) && !other.name().equals(name)) {
                client.deleteIfThere(BUNDLES.path(other), null);
            }
        }
    }

    private void create(String name) {
        // The manager asks, because such a server may have no role for this controller.
        if (!informers.isServed(BUNDLES)) {
            keyed.addAfter(SIGNER, UNSERVED_PAUSE);
            return;
        }
        ObjectNode spec = Json.of("signerName", SIGNER, "trustBundle", certificate);
        try {
            client.create(BUNDLES, "", Json.of("metadata", Json.of("name", name), "spec", spec));
        } catch (ApiException e) {
            if (!e.alreadyExists()) {
                throw e;
            }
        }
    }
}

package io.jarnetes.apiserver.server.capacity;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/** How much free memory a create or update needs. */
enum Need {
    /** It adds little or nothing, or a clean-up may depend on it. */
    NONE,
    /** It keeps the cluster working, or a start waits for it. It may use half of the reserve. */
    RESERVE,
    ROOM;

    /** Enough for labels, finalizers and a new entry in managedFields. */
    private static final int SMALL_GROWTH_BYTES = 4096;

    private static final int LARGEST_OF_RESERVE_BYTES = 64 * 1024;

    /** Whether the need is {@link #NONE} whatever the object is. Much cheaper than {@link #of}. */
    static boolean isExempt(AdmissionAttributes write) {
        // Subresources include status, scale, bindings, evictions and tokens. Reviews aren't
        // stored.
        return write.dryRun()
                || !write.subresource().isEmpty()
                || write.isResource("", "bindings")
                || write.group().equals("authentication.k8s.io")
                || write.group().equals("authorization.k8s.io")
                || (write.isResource("coordination.k8s.io", "leases") && write.oldObject() != null);
    }

    static Need of(AdmissionAttributes write) {
        if (isExempt(write)) {
            return NONE;
        }
        ObjectNode object = Objects.requireNonNull(write.object());
        ObjectNode old = write.oldObject();
        int growth = GoJson.compact(object).length - (old == null ? 0 : GoJson.compact(old).length);
        // Scaling down with `kubectl apply` may add a copy of the object as an annotation.
        if (old != null && (growth <= SMALL_GROWTH_BYTES || replicas(object) < replicas(old))) {
            return NONE;
        }
        return growth <= LARGEST_OF_RESERVE_BYTES && servesCluster(write, object) ? RESERVE : ROOM;
    }

    private static long replicas(ObjectNode object) {
        return object.path("spec").path("replicas").asLong(0);
    }

    private static boolean servesCluster(AdmissionAttributes write, ObjectNode object) {
        boolean byNode = write.user().groups().contains("system:nodes");
        return switch (write.groupResource()) {
            case "leases.coordination.k8s.io",
                    "certificatesigningrequests.certificates.k8s.io",
                    "endpoints",
                    "endpointslices.discovery.k8s.io" ->
                    true;
            // This one shows the refusal in `kubectl describe`.
            case "events", "events.events.k8s.io" ->
                    Trees.text(object, "reason").equals("FailedCreate");
            case "pods" -> byNode;
            default ->
                    byNode
                            || write.namespace().equals("kube-system")
                            || write.namespace().equals("kube-public")
                            || (write.isResource("", "serviceaccounts")
                                    && write.name().equals("default"));
        };
    }
}

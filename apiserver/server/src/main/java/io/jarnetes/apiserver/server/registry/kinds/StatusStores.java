package io.jarnetes.apiserver.server.registry.kinds;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.devices.ClaimStatusRules;
import io.jarnetes.apiserver.server.registry.generic.GenericStore;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.registry.pods.PodStrategy;
import io.jarnetes.apiserver.server.registry.rules.NodeRules;
import io.jarnetes.apiserver.server.registry.workloads.WorkloadStrategy;
import io.jarnetes.apiserver.server.tree.Meta;
import java.util.Set;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** What {@code status} can change for each built-in kind. Most let it change metadata, too. */
final class StatusStores {

    /** Resources whose {@code status} can't change labels, annotations, finalizers and owners. */
    private static final Set<String> ONLY_STATUS =
            Set.of(
                    "apiservices",
                    "servicecidrs",
                    "validatingadmissionpolicies",
                    "volumeattachments");

    private StatusStores() {}

    static Store of(GroupResource name, GenericStore store, Supplier<String> now) {
        return switch (name.toString()) {
            case "persistentvolumes" -> new StatusStore(store, "status", VolumePhases.changed(now));
            case "pods" -> new StatusStore(store, "status", PodStrategy::restrictStatus);
            case "daemonsets.apps" ->
                    new StatusStore(store, "status", WorkloadStrategy::restrictDaemonSetStatus);
            case "flowschemas.flowcontrol.apiserver.k8s.io",
                    "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io" ->
                    new StatusStore(store, "status", StatusStore::onlyStatus);

            case "nodes" ->
                    new StatusStore(
                            store,
                            "status",
                            (context, node, old) -> {
                                StatusStore.keepBody(node, old);
                                NodeRules.fillAllocatable(node);
                            });
            case "deployments.apps" ->
                    new StatusStore(store, "status", StatusStores::keepBodyAndLabels);

            case "resourceclaims.resource.k8s.io" ->
                    new StatusStore(
                            store,
                            "status",
                            (context, claim, old) -> {
                                keepAllButStatus(context, claim, old);
                                ClaimStatusRules.dropDeallocated(claim, old);
                            });
            case "certificatesigningrequests.certificates.k8s.io" ->
                    new StatusStore(store, "status", CertificateConditions.status(now));
            default ->
                    ONLY_STATUS.contains(name.resource())
                            ? new StatusStore(store, "status", StatusStores::keepAllButStatus)
                            : StatusStore.status(store);
        };
    }

    private static void keepBodyAndLabels(
            RequestContext context, ObjectNode object, ObjectNode old) {
        StatusStore.keepBody(object, old);
        Meta.copyField(Meta.of(old), Meta.of(object), "labels");
    }

    private static void keepAllButStatus(
            RequestContext context, ObjectNode object, ObjectNode old) {
        StatusStore.keepBody(object, old);
        StatusStore.keepMetadata(object, old);
    }
}

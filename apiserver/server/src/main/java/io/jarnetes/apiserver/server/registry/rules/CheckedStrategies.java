package io.jarnetes.apiserver.server.registry.rules;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.devices.ClaimRules;
import io.jarnetes.apiserver.server.registry.devices.ClaimStatusRules;
import io.jarnetes.apiserver.server.registry.devices.SliceRules;
import io.jarnetes.apiserver.server.registry.pods.PodRules;
import io.jarnetes.apiserver.server.registry.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.volumes.PersistentVolumes;
import io.jarnetes.apiserver.server.registry.volumes.VolumeClaims;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The strategies of kinds that need hardly more than validation, with their rules. */
public final class CheckedStrategies {

    private final Map<String, Strategy> byResource = new HashMap<>();

    private CheckedStrategies(PodRules pods) {
        rbac();
        storage();
        work(pods);
        cluster();
        requests();
        networking();
        devices();
    }

    /** By resource and group, such as {@code leases.coordination.k8s.io}. */
    public static Map<String, Strategy> all(PodRules pods) {
        return new CheckedStrategies(pods).byResource;
    }

    private void rbac() {
        String group = ".rbac.authorization.k8s.io";
        put("roles" + group, CheckedStrategy.always(RbacRules::role));
        put("clusterroles" + group, CheckedStrategy.always(RbacRules::clusterRole));
        put(
                "rolebindings" + group,
                CheckedStrategy.of(
                        RbacRules::binding,
                        (object, old) -> {
                            RbacRules.binding(object);
                            RbacRules.sameRole(object, old);
                        }));
        put(
                "clusterrolebindings" + group,
                CheckedStrategy.of(
                        RbacRules::clusterBinding,
                        (object, old) -> {
                            RbacRules.clusterBinding(object);
                            RbacRules.sameRole(object, old);
                        }));
    }

    private void storage() {
        String group = ".storage.k8s.io";
        put(
                "storageclasses" + group,
                CheckedStrategy.of(StorageKinds::storageClass, StorageKinds::storageClassUpdate)
                        .warning(StorageKinds::classWarnings));
        put(
                "volumeattributesclasses" + group,
                CheckedStrategy.of(
                        StorageKinds::attributesClass, StorageKinds::attributesClassUpdate));
        put(
                "volumeattachments" + group,
                CheckedStrategy.of(StorageKinds::attachment, StorageKinds::attachmentUpdate)
                        .status(StorageKinds::attachmentStatus));
        put("csinodes" + group, CheckedStrategy.of(StorageKinds::node, StorageKinds::nodeUpdate));
        put(
                "csidrivers" + group,
                CheckedStrategy.of(StorageKinds::driver, StorageKinds::driverUpdate)
                        .warningOfChange(StorageKinds::driverWarnings));
        put(
                "csistoragecapacities" + group,
                CheckedStrategy.of(StorageKinds::capacity, StorageKinds::capacityUpdate)
                        .warning(StorageKinds::capacityWarnings));
    }

    private void work(PodRules pods) {
        put(
                "replicationcontrollers",
                CheckedStrategy.always(object -> WorkKinds.replicationController(object, pods))
                        .status(WorkKinds::replicaStatus)
                        .warningOfChange(WorkloadWarnings::replicationController));
        put(
                "podtemplates",
                CheckedStrategy.always(object -> WorkKinds.podTemplate(object, pods))
                        .warningOfChange(WorkloadWarnings::podTemplate));
        put(
                "controllerrevisions.apps",
                CheckedStrategy.of(WorkKinds::revision, WorkKinds::revisionUpdate));
        put(
                "horizontalpodautoscalers.autoscaling",
                CheckedStrategy.always(AutoscalerRules::validate).status(AutoscalerRules::status));
        put(
                "poddisruptionbudgets.policy",
                CheckedStrategy.always(SmallKinds::disruptionBudget)
                        .status(SmallKinds::disruptionBudgetStatus));
        put(
                "limitranges",
                CheckedStrategy.always(LimitRanges::validate).settling(LimitRanges::name));
    }

    private void cluster() {
        put(
                "nodes",
                CheckedStrategy.of(NodeRules::node, NodeRules::nodeUpdate)
                        .status(NodeRules::nodeStatus)
                        .warning(NodeRules::nodeWarnings)
                        .settling(NodeRules::fillAllocatable));
        put(
                "priorityclasses.scheduling.k8s.io",
                CheckedStrategy.of(SmallKinds::priorityClass, SmallKinds::priorityClassUpdate)
                        .keeping(SmallKinds::systemPriorityClass));
        put("leases.coordination.k8s.io", CheckedStrategy.always(SmallKinds::lease));
        put(
                "runtimeclasses.node.k8s.io",
                CheckedStrategy.of(SmallKinds::runtimeClass, SmallKinds::runtimeClassUpdate)
                        .warning(SmallKinds::runtimeClassWarnings));
        put(
                "endpoints",
                CheckedStrategy.always(EndpointKinds::endpoints)
                        .warning(EndpointKinds::endpointsWarnings));
        put("events", CheckedStrategy.always(EventRules::event));
        put("events.events.k8s.io", CheckedStrategy.of(EventRules::newer, EventRules::newerUpdate));
        put(
                "endpointslices.discovery.k8s.io",
                CheckedStrategy.of(EndpointKinds::slice, EndpointKinds::sliceUpdate)
                        .warningOfChange(EndpointKinds::sliceWarnings));
        put(
                "resourcequotas",
                CheckedStrategy.of(Quotas::validate, Quotas::update)
                        .status(Quotas::status)
                        .warningOfChange(Quotas::warnings));
    }

    /** The kinds that configure admission and flow control. */
    private void requests() {
        for (String kind : List.of("validating", "mutating")) {
            put(
                    kind + "webhookconfigurations.admissionregistration.k8s.io",
                    CheckedStrategy.of(WebhookRules::validate, WebhookRules::update)
                            .warning(SmallKinds::admissionWarnings));
        }
        String admission = ".admissionregistration.k8s.io";
        put(
                "validatingadmissionpolicies" + admission,
                CheckedStrategy.of(PolicyRules::validating, PolicyRules::validatingUpdate)
                        .status(SmallKinds::policyStatus)
                        .warning(SmallKinds::admissionWarnings));
        put(
                "mutatingadmissionpolicies" + admission,
                CheckedStrategy.of(PolicyRules::mutating, PolicyRules::mutatingUpdate)
                        .warning(SmallKinds::admissionWarnings));
        put(
                "validatingadmissionpolicybindings" + admission,
                CheckedStrategy.always(PolicyRules::validatingBinding)
                        .warning(SmallKinds::admissionWarnings));
        put(
                "mutatingadmissionpolicybindings" + admission,
                CheckedStrategy.always(PolicyRules::mutatingBinding)
                        .warning(SmallKinds::admissionWarnings));
        put(
                "flowschemas.flowcontrol.apiserver.k8s.io",
                CheckedStrategy.always(FlowRules::schema)
                        .status((object, old) -> FlowRules.conditions(object)));
        put(
                "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io",
                CheckedStrategy.always(FlowRules::level)
                        .status((object, old) -> FlowRules.conditions(object)));
    }

    private void networking() {
        String group = ".networking.k8s.io";
        put(
                "ingressclasses" + group,
                CheckedStrategy.of(ClusterKinds::ingressClass, ClusterKinds::ingressClassUpdate));
        put(
                "ipaddresses" + group,
                CheckedStrategy.of(ClusterKinds::ipAddress, ClusterKinds::ipAddressUpdate));
        put(
                "servicecidrs" + group,
                CheckedStrategy.of(ClusterKinds::serviceRange, ClusterKinds::serviceRangeUpdate));
    }

    private void devices() {
        String group = ".resource.k8s.io";
        put("deviceclasses" + group, CheckedStrategy.always(ClaimRules::deviceClass));
        put(
                "resourceclaims" + group,
                CheckedStrategy.of(ClaimRules::claim, ClaimRules::claimUpdate)
                        .status(ClaimStatusRules::validate));
        put(
                "resourceclaimtemplates" + group,
                CheckedStrategy.of(ClaimRules::template, ClaimRules::templateUpdate));
        put(
                "resourceslices" + group,
                CheckedStrategy.of(SliceRules::slice, SliceRules::sliceUpdate)
                        .warning(SliceRules::warnings));
    }

    private void put(String resource, Strategy strategy) {
        byResource.put(resource, strategy);
    }

    /** See {@link WorkKinds#counters}. */
    public static void counters(
            JsonNode status,
            List<String> counters,
            List<String> withinAll,
            String available,
            FieldErrors errors) {
        WorkKinds.counters(new Field(status, "status", errors), counters, withinAll, available);
    }

    /** The validation of volumes, whose strategy does more than that. */
    public static Strategy volumes() {
        return CheckedStrategy.of(PersistentVolumes::volume, PersistentVolumes::volumeUpdate)
                .warning(PersistentVolumes::volumeWarnings);
    }

    /** The validation of claims; see {@link #volumes}. */
    public static Strategy claims() {
        return CheckedStrategy.of(VolumeClaims::claim, VolumeClaims::claimUpdate)
                .status(VolumeClaims::claimStatus)
                .warning(VolumeClaims::claimWarnings);
    }
}

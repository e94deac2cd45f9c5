package io.jarnetes.apiserver.server.registry.builtin;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.registry.admissionregistration.MutatingAdmissionPolicies;
import io.jarnetes.apiserver.server.registry.admissionregistration.MutatingAdmissionPolicyBindings;
import io.jarnetes.apiserver.server.registry.admissionregistration.MutatingWebhookConfigurations;
import io.jarnetes.apiserver.server.registry.admissionregistration.ValidatingAdmissionPolicies;
import io.jarnetes.apiserver.server.registry.admissionregistration.ValidatingAdmissionPolicyBindings;
import io.jarnetes.apiserver.server.registry.admissionregistration.ValidatingWebhookConfigurations;
import io.jarnetes.apiserver.server.registry.apiextensions.CustomResourceDefinitions;
import io.jarnetes.apiserver.server.registry.apiregistration.ApiServices;
import io.jarnetes.apiserver.server.registry.apiserverinternal.StorageVersions;
import io.jarnetes.apiserver.server.registry.apps.ControllerRevisions;
import io.jarnetes.apiserver.server.registry.apps.DaemonSets;
import io.jarnetes.apiserver.server.registry.apps.Deployments;
import io.jarnetes.apiserver.server.registry.apps.ReplicaSets;
import io.jarnetes.apiserver.server.registry.apps.StatefulSets;
import io.jarnetes.apiserver.server.registry.autoscaling.HorizontalPodAutoscalers;
import io.jarnetes.apiserver.server.registry.batch.CronJobs;
import io.jarnetes.apiserver.server.registry.batch.Jobs;
import io.jarnetes.apiserver.server.registry.certificates.CertificateSigningRequests;
import io.jarnetes.apiserver.server.registry.certificates.ClusterTrustBundles;
import io.jarnetes.apiserver.server.registry.certificates.PodCertificateRequests;
import io.jarnetes.apiserver.server.registry.coordination.LeaseCandidates;
import io.jarnetes.apiserver.server.registry.coordination.Leases;
import io.jarnetes.apiserver.server.registry.core.ConfigMaps;
import io.jarnetes.apiserver.server.registry.core.CoreEvents;
import io.jarnetes.apiserver.server.registry.core.Endpoints;
import io.jarnetes.apiserver.server.registry.core.LimitRanges;
import io.jarnetes.apiserver.server.registry.core.Namespaces;
import io.jarnetes.apiserver.server.registry.core.Nodes;
import io.jarnetes.apiserver.server.registry.core.PodTemplates;
import io.jarnetes.apiserver.server.registry.core.ReplicationControllers;
import io.jarnetes.apiserver.server.registry.core.ResourceQuotas;
import io.jarnetes.apiserver.server.registry.core.Secrets;
import io.jarnetes.apiserver.server.registry.core.ServiceAccounts;
import io.jarnetes.apiserver.server.registry.core.pods.Pods;
import io.jarnetes.apiserver.server.registry.core.services.Services;
import io.jarnetes.apiserver.server.registry.core.volumes.PersistentVolumeClaims;
import io.jarnetes.apiserver.server.registry.core.volumes.PersistentVolumes;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.discovery.EndpointSlices;
import io.jarnetes.apiserver.server.registry.events.Events;
import io.jarnetes.apiserver.server.registry.flowcontrol.FlowSchemas;
import io.jarnetes.apiserver.server.registry.flowcontrol.PriorityLevelConfigurations;
import io.jarnetes.apiserver.server.registry.networking.IngressClasses;
import io.jarnetes.apiserver.server.registry.networking.Ingresses;
import io.jarnetes.apiserver.server.registry.networking.IpAddresses;
import io.jarnetes.apiserver.server.registry.networking.NetworkPolicies;
import io.jarnetes.apiserver.server.registry.networking.ServiceCidrs;
import io.jarnetes.apiserver.server.registry.node.RuntimeClasses;
import io.jarnetes.apiserver.server.registry.policy.PodDisruptionBudgets;
import io.jarnetes.apiserver.server.registry.rbac.ClusterRoleBindings;
import io.jarnetes.apiserver.server.registry.rbac.ClusterRoles;
import io.jarnetes.apiserver.server.registry.rbac.RoleBindings;
import io.jarnetes.apiserver.server.registry.rbac.Roles;
import io.jarnetes.apiserver.server.registry.resource.DeviceClasses;
import io.jarnetes.apiserver.server.registry.resource.DeviceTaintRules;
import io.jarnetes.apiserver.server.registry.resource.ResourceClaimTemplates;
import io.jarnetes.apiserver.server.registry.resource.ResourceClaims;
import io.jarnetes.apiserver.server.registry.resource.ResourcePoolStatusRequests;
import io.jarnetes.apiserver.server.registry.resource.ResourceSlices;
import io.jarnetes.apiserver.server.registry.scheduling.PodGroups;
import io.jarnetes.apiserver.server.registry.scheduling.PriorityClasses;
import io.jarnetes.apiserver.server.registry.scheduling.Workloads;
import io.jarnetes.apiserver.server.registry.storage.CsiDrivers;
import io.jarnetes.apiserver.server.registry.storage.CsiNodes;
import io.jarnetes.apiserver.server.registry.storage.CsiStorageCapacities;
import io.jarnetes.apiserver.server.registry.storage.StorageClasses;
import io.jarnetes.apiserver.server.registry.storage.VolumeAttachments;
import io.jarnetes.apiserver.server.registry.storage.VolumeAttributesClasses;
import io.jarnetes.apiserver.server.registry.storagemigration.StorageVersionMigrations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The list of all stored built-in kinds. Each is declared in the package of its API group. */
public final class Declarations {

    static final List<Declaration> ALL =
            List.of(
                    Roles.KIND,
                    ClusterRoles.KIND,
                    RoleBindings.KIND,
                    ClusterRoleBindings.KIND,
                    StorageClasses.KIND,
                    VolumeAttributesClasses.KIND,
                    VolumeAttachments.KIND,
                    CsiNodes.KIND,
                    CsiDrivers.KIND,
                    CsiStorageCapacities.KIND,
                    ReplicationControllers.KIND,
                    PodTemplates.KIND,
                    ControllerRevisions.KIND,
                    HorizontalPodAutoscalers.KIND,
                    PodDisruptionBudgets.KIND,
                    PriorityClasses.KIND,
                    Leases.KIND,
                    RuntimeClasses.KIND,
                    LimitRanges.KIND,
                    Nodes.KIND,
                    Endpoints.KIND,
                    EndpointSlices.KIND,
                    CoreEvents.KIND,
                    Events.KIND,
                    ResourceQuotas.KIND,
                    ValidatingWebhookConfigurations.KIND,
                    MutatingWebhookConfigurations.KIND,
                    ValidatingAdmissionPolicies.KIND,
                    MutatingAdmissionPolicies.KIND,
                    ValidatingAdmissionPolicyBindings.KIND,
                    MutatingAdmissionPolicyBindings.KIND,
                    FlowSchemas.KIND,
                    PriorityLevelConfigurations.KIND,
                    IngressClasses.KIND,
                    IpAddresses.KIND,
                    ServiceCidrs.KIND,
                    DeviceClasses.KIND,
                    ResourceClaims.KIND,
                    ResourceClaimTemplates.KIND,
                    ResourceSlices.KIND,
                    PersistentVolumes.KIND,
                    PersistentVolumeClaims.KIND,
                    ApiServices.KIND,
                    ConfigMaps.KIND,
                    Secrets.KIND,
                    CustomResourceDefinitions.KIND,
                    Namespaces.KIND,
                    ServiceAccounts.KIND,
                    CertificateSigningRequests.KIND,
                    Ingresses.KIND,
                    NetworkPolicies.KIND,
                    Jobs.KIND,
                    CronJobs.KIND,
                    Deployments.KIND,
                    ReplicaSets.KIND,
                    StatefulSets.KIND,
                    DaemonSets.KIND,
                    Pods.KIND,
                    Services.KIND,
                    ClusterTrustBundles.KIND,
                    PodCertificateRequests.KIND,
                    LeaseCandidates.KIND,
                    DeviceTaintRules.KIND,
                    ResourcePoolStatusRequests.KIND,
                    PodGroups.KIND,
                    Workloads.KIND,
                    StorageVersions.KIND,
                    StorageVersionMigrations.KIND);

    private static final Map<GroupResource, Declaration> BY_RESOURCE =
            ALL.stream().collect(Collectors.toUnmodifiableMap(Declaration::resource, each -> each));

    private Declarations() {}

    /** The declaration of a stored built-in resource. */
    public static Declaration of(ResourceDefinition definition) {
        GroupResource name = new GroupResource(definition.group(), definition.plural());
        return Objects.requireNonNull(BY_RESOURCE.get(name), () -> name + " has no declaration");
    }
}

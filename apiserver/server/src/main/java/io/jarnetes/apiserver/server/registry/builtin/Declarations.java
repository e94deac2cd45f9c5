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
                    ApiServices.KIND,
                    CertificateSigningRequests.KIND,
                    ClusterRoleBindings.KIND,
                    ClusterRoles.KIND,
                    ClusterTrustBundles.KIND,
                    ConfigMaps.KIND,
                    ControllerRevisions.KIND,
                    CoreEvents.KIND,
                    CronJobs.KIND,
                    CsiDrivers.KIND,
                    CsiNodes.KIND,
                    CsiStorageCapacities.KIND,
                    CustomResourceDefinitions.KIND,
                    DaemonSets.KIND,
                    Deployments.KIND,
                    DeviceClasses.KIND,
                    DeviceTaintRules.KIND,
                    EndpointSlices.KIND,
                    Endpoints.KIND,
                    Events.KIND,
                    FlowSchemas.KIND,
                    HorizontalPodAutoscalers.KIND,
                    IngressClasses.KIND,
                    Ingresses.KIND,
                    IpAddresses.KIND,
                    Jobs.KIND,
                    LeaseCandidates.KIND,
                    Leases.KIND,
                    LimitRanges.KIND,
                    MutatingAdmissionPolicies.KIND,
                    MutatingAdmissionPolicyBindings.KIND,
                    MutatingWebhookConfigurations.KIND,
                    Namespaces.KIND,
                    NetworkPolicies.KIND,
                    Nodes.KIND,
                    PersistentVolumeClaims.KIND,
                    PersistentVolumes.KIND,
                    PodCertificateRequests.KIND,
                    PodDisruptionBudgets.KIND,
                    PodGroups.KIND,
                    PodTemplates.KIND,
                    Pods.KIND,
                    PriorityClasses.KIND,
                    PriorityLevelConfigurations.KIND,
                    ReplicaSets.KIND,
                    ReplicationControllers.KIND,
                    ResourceClaimTemplates.KIND,
                    ResourceClaims.KIND,
                    ResourcePoolStatusRequests.KIND,
                    ResourceQuotas.KIND,
                    ResourceSlices.KIND,
                    RoleBindings.KIND,
                    Roles.KIND,
                    RuntimeClasses.KIND,
                    Secrets.KIND,
                    ServiceAccounts.KIND,
                    ServiceCidrs.KIND,
                    Services.KIND,
                    StatefulSets.KIND,
                    StorageClasses.KIND,
                    StorageVersionMigrations.KIND,
                    StorageVersions.KIND,
                    ValidatingAdmissionPolicies.KIND,
                    ValidatingAdmissionPolicyBindings.KIND,
                    ValidatingWebhookConfigurations.KIND,
                    VolumeAttachments.KIND,
                    VolumeAttributesClasses.KIND,
                    Workloads.KIND);

    private static final Map<GroupResource, Declaration> BY_RESOURCE =
            ALL.stream().collect(Collectors.toUnmodifiableMap(Declaration::resource, each -> each));

    private Declarations() {}

    /** The declaration of a stored built-in resource. */
    public static Declaration of(ResourceDefinition definition) {
        GroupResource name = new GroupResource(definition.group(), definition.plural());
        return Objects.requireNonNull(BY_RESOURCE.get(name), () -> name + " has no declaration");
    }
}

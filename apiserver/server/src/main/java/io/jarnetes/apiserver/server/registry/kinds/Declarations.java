package io.jarnetes.apiserver.server.registry.kinds;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.devices.DeviceClasses;
import io.jarnetes.apiserver.server.registry.devices.ResourceClaimTemplates;
import io.jarnetes.apiserver.server.registry.devices.ResourceClaims;
import io.jarnetes.apiserver.server.registry.devices.SliceRules;
import io.jarnetes.apiserver.server.registry.networking.IngressStrategy;
import io.jarnetes.apiserver.server.registry.networking.NetworkPolicyStrategy;
import io.jarnetes.apiserver.server.registry.pods.PodStrategy;
import io.jarnetes.apiserver.server.registry.rules.AutoscalerRules;
import io.jarnetes.apiserver.server.registry.rules.ClusterRoleBindings;
import io.jarnetes.apiserver.server.registry.rules.ClusterRoles;
import io.jarnetes.apiserver.server.registry.rules.ClusterTrustBundles;
import io.jarnetes.apiserver.server.registry.rules.ControllerRevisions;
import io.jarnetes.apiserver.server.registry.rules.CoreEvents;
import io.jarnetes.apiserver.server.registry.rules.CsiDrivers;
import io.jarnetes.apiserver.server.registry.rules.CsiNodes;
import io.jarnetes.apiserver.server.registry.rules.CsiStorageCapacities;
import io.jarnetes.apiserver.server.registry.rules.DeviceTaintRules;
import io.jarnetes.apiserver.server.registry.rules.EndpointSlices;
import io.jarnetes.apiserver.server.registry.rules.Endpoints;
import io.jarnetes.apiserver.server.registry.rules.Events;
import io.jarnetes.apiserver.server.registry.rules.FlowSchemas;
import io.jarnetes.apiserver.server.registry.rules.IngressClasses;
import io.jarnetes.apiserver.server.registry.rules.IpAddresses;
import io.jarnetes.apiserver.server.registry.rules.LeaseCandidates;
import io.jarnetes.apiserver.server.registry.rules.Leases;
import io.jarnetes.apiserver.server.registry.rules.LimitRanges;
import io.jarnetes.apiserver.server.registry.rules.MutatingAdmissionPolicies;
import io.jarnetes.apiserver.server.registry.rules.MutatingAdmissionPolicyBindings;
import io.jarnetes.apiserver.server.registry.rules.MutatingWebhookConfigurations;
import io.jarnetes.apiserver.server.registry.rules.NodeRules;
import io.jarnetes.apiserver.server.registry.rules.PodCertificateRequests;
import io.jarnetes.apiserver.server.registry.rules.PodDisruptionBudgets;
import io.jarnetes.apiserver.server.registry.rules.PodGroups;
import io.jarnetes.apiserver.server.registry.rules.PodTemplates;
import io.jarnetes.apiserver.server.registry.rules.PriorityClasses;
import io.jarnetes.apiserver.server.registry.rules.PriorityLevelConfigurations;
import io.jarnetes.apiserver.server.registry.rules.Quotas;
import io.jarnetes.apiserver.server.registry.rules.ReplicationControllers;
import io.jarnetes.apiserver.server.registry.rules.ResourcePoolStatusRequests;
import io.jarnetes.apiserver.server.registry.rules.RoleBindings;
import io.jarnetes.apiserver.server.registry.rules.Roles;
import io.jarnetes.apiserver.server.registry.rules.RuntimeClasses;
import io.jarnetes.apiserver.server.registry.rules.ServiceCidrs;
import io.jarnetes.apiserver.server.registry.rules.StorageClasses;
import io.jarnetes.apiserver.server.registry.rules.StorageVersionMigrations;
import io.jarnetes.apiserver.server.registry.rules.StorageVersions;
import io.jarnetes.apiserver.server.registry.rules.ValidatingAdmissionPolicies;
import io.jarnetes.apiserver.server.registry.rules.ValidatingAdmissionPolicyBindings;
import io.jarnetes.apiserver.server.registry.rules.ValidatingWebhookConfigurations;
import io.jarnetes.apiserver.server.registry.rules.VolumeAttachments;
import io.jarnetes.apiserver.server.registry.rules.VolumeAttributesClasses;
import io.jarnetes.apiserver.server.registry.rules.Workloads;
import io.jarnetes.apiserver.server.registry.services.ServiceStrategy;
import io.jarnetes.apiserver.server.registry.volumes.PersistentVolumes;
import io.jarnetes.apiserver.server.registry.volumes.VolumeClaims;
import io.jarnetes.apiserver.server.registry.workloads.CronJobStrategy;
import io.jarnetes.apiserver.server.registry.workloads.DaemonSets;
import io.jarnetes.apiserver.server.registry.workloads.Deployments;
import io.jarnetes.apiserver.server.registry.workloads.JobStrategy;
import io.jarnetes.apiserver.server.registry.workloads.ReplicaSets;
import io.jarnetes.apiserver.server.registry.workloads.StatefulSets;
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
                    AutoscalerRules.KIND,
                    PodDisruptionBudgets.KIND,
                    PriorityClasses.KIND,
                    Leases.KIND,
                    RuntimeClasses.KIND,
                    LimitRanges.KIND,
                    NodeRules.KIND,
                    Endpoints.KIND,
                    EndpointSlices.KIND,
                    CoreEvents.KIND,
                    Events.KIND,
                    Quotas.KIND,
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
                    SliceRules.KIND,
                    PersistentVolumes.KIND,
                    VolumeClaims.KIND,
                    ApiServiceStrategy.KIND,
                    ConfigMapStrategy.KIND,
                    SecretStrategy.KIND,
                    DefinitionStrategy.KIND,
                    NamespaceStrategy.KIND,
                    ServiceAccountStrategy.KIND,
                    CertificateStrategy.KIND,
                    IngressStrategy.KIND,
                    NetworkPolicyStrategy.KIND,
                    JobStrategy.KIND,
                    CronJobStrategy.KIND,
                    Deployments.KIND,
                    ReplicaSets.KIND,
                    StatefulSets.KIND,
                    DaemonSets.KIND,
                    PodStrategy.KIND,
                    ServiceStrategy.KIND,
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

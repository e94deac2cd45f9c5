package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.schema.GroupResource;
import java.util.Map;
import java.util.Set;

/**
 * Differences between kinds that need no code.
 *
 * @param generation which changes raise {@code metadata.generation}
 * @param createOnUpdate whether a PUT of a missing object creates it
 * @param unconditionalUpdate whether a PUT needs no resourceVersion
 * @param returnsDeleted whether a delete returns the object instead of a Status
 * @param statusAtCreation whether a new object keeps the status that the client sent
 * @param dependents upstream's {@code DefaultGarbageCollectionPolicy}
 * @param keepsStoredErrors whether an update may keep the errors that the stored object has; custom
 *     resources and their definitions have finer rules for that
 */
public record KindTraits(
        MetadataRules metadata,
        Generation generation,
        boolean createOnUpdate,
        boolean unconditionalUpdate,
        boolean returnsDeleted,
        boolean statusAtCreation,
        Dependents dependents,
        boolean keepsStoredErrors) {

    /** What happens to the objects that a deleted one owns if the client doesn't say. */
    public enum Dependents {
        DELETED,
        /** They stay without an owner, as in the oldest versions of the API. */
        ORPHANED,
        /** The server never looks for any, whatever the client asks. */
        NONE
    }

    /** Which changes raise the generation. */
    public enum Generation {
        NONE,
        /** It is always 1. */
        FIXED,
        /** Changes of spec. */
        SPEC,
        /** Changes of spec; a new object has no generation. */
        RAISED,
        /** Changes of spec or annotations. */
        SPEC_AND_ANNOTATIONS,
        /** Changes of anything except metadata and status. */
        BODY,
        /** Like {@link #BODY}, but an empty list or map differs from an absent one. */
        EXACT_BODY,
        /** Changes of anything except metadata and status, or of labels. */
        BODY_AND_LABELS
    }

    private static final Map<String, Generation> GENERATIONS =
            Map.ofEntries(
                    Map.entry("pods", Generation.SPEC),
                    Map.entry("podtemplates", Generation.BODY),
                    Map.entry("replicationcontrollers", Generation.SPEC),
                    Map.entry("deployments.apps", Generation.SPEC_AND_ANNOTATIONS),
                    Map.entry("replicasets.apps", Generation.SPEC),
                    Map.entry("daemonsets.apps", Generation.SPEC),
                    Map.entry("statefulsets.apps", Generation.SPEC),
                    Map.entry("jobs.batch", Generation.SPEC),
                    Map.entry("cronjobs.batch", Generation.SPEC),
                    Map.entry("ingresses.networking.k8s.io", Generation.SPEC),
                    Map.entry("ingressclasses.networking.k8s.io", Generation.SPEC),
                    Map.entry("networkpolicies.networking.k8s.io", Generation.EXACT_BODY),
                    Map.entry("poddisruptionbudgets.policy", Generation.SPEC),
                    Map.entry("endpointslices.discovery.k8s.io", Generation.BODY_AND_LABELS),
                    Map.entry("priorityclasses.scheduling.k8s.io", Generation.FIXED),
                    Map.entry("resourceslices.resource.k8s.io", Generation.SPEC),
                    Map.entry("csidrivers.storage.k8s.io", Generation.RAISED),
                    Map.entry("deviceclasses.resource.k8s.io", Generation.SPEC),
                    Map.entry("flowschemas.flowcontrol.apiserver.k8s.io", Generation.SPEC),
                    Map.entry(
                            "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io",
                            Generation.SPEC),
                    Map.entry("customresourcedefinitions.apiextensions.k8s.io", Generation.SPEC),
                    Map.entry(
                            "validatingadmissionpolicies.admissionregistration.k8s.io",
                            Generation.SPEC),
                    Map.entry(
                            "validatingadmissionpolicybindings.admissionregistration.k8s.io",
                            Generation.SPEC),
                    Map.entry(
                            "mutatingadmissionpolicies.admissionregistration.k8s.io",
                            Generation.SPEC),
                    Map.entry(
                            "mutatingadmissionpolicybindings.admissionregistration.k8s.io",
                            Generation.SPEC),
                    Map.entry(
                            "validatingwebhookconfigurations.admissionregistration.k8s.io",
                            Generation.EXACT_BODY),
                    Map.entry(
                            "mutatingwebhookconfigurations.admissionregistration.k8s.io",
                            Generation.EXACT_BODY));

    private static final Set<String> CREATE_ON_UPDATE =
            Set.of(
                    "runtimeclasses.node.k8s.io",
                    "roles.rbac.authorization.k8s.io",
                    "rolebindings.rbac.authorization.k8s.io",
                    "clusterroles.rbac.authorization.k8s.io",
                    "clusterrolebindings.rbac.authorization.k8s.io",
                    "leases.coordination.k8s.io",
                    "limitranges",
                    "events",
                    "events.events.k8s.io",
                    "services",
                    "endpoints");

    private static final Set<String> CONDITIONAL_UPDATE =
            Set.of(
                    "runtimeclasses.node.k8s.io",
                    "poddisruptionbudgets.policy",
                    "csidrivers.storage.k8s.io",
                    "csistoragecapacities.storage.k8s.io",
                    "volumeattachments.storage.k8s.io",
                    "csinodes.storage.k8s.io",
                    "leases.coordination.k8s.io",
                    "customresourcedefinitions.apiextensions.k8s.io",
                    "apiservices.apiregistration.k8s.io",
                    "validatingadmissionpolicies.admissionregistration.k8s.io",
                    "validatingadmissionpolicybindings.admissionregistration.k8s.io",
                    "mutatingadmissionpolicies.admissionregistration.k8s.io",
                    "mutatingadmissionpolicybindings.admissionregistration.k8s.io",
                    "validatingwebhookconfigurations.admissionregistration.k8s.io",
                    "mutatingwebhookconfigurations.admissionregistration.k8s.io");

    private static final Set<String> RETURNS_DELETED =
            Set.of(
                    "namespaces",
                    "pods",
                    "services",
                    "podtemplates",
                    "resourcequotas",
                    "serviceaccounts",
                    "persistentvolumes",
                    "persistentvolumeclaims",
                    "csidrivers.storage.k8s.io",
                    "csinodes.storage.k8s.io",
                    "storageclasses.storage.k8s.io",
                    "volumeattachments.storage.k8s.io",
                    "volumeattributesclasses.storage.k8s.io",
                    "deviceclasses.resource.k8s.io",
                    "resourceclaims.resource.k8s.io",
                    "resourceclaimtemplates.resource.k8s.io",
                    "resourceslices.resource.k8s.io");

    /** Kubelets register their node together with its status, in one request. */
    private static final Set<String> STATUS_AT_CREATION = Set.of("nodes");

    private static final Map<String, Dependents> DEPENDENTS =
            Map.of(
                    "replicationcontrollers", Dependents.ORPHANED,
                    "jobs.batch", Dependents.ORPHANED,
                    "events", Dependents.NONE,
                    "events.events.k8s.io", Dependents.NONE);

    /** The traits of custom resources. */
    public static final KindTraits CUSTOM =
            new KindTraits(
                    MetadataRules.CUSTOM,
                    Generation.FIXED, // raised by their strategy
                    false,
                    false,
                    false,
                    false,
                    Dependents.DELETED,
                    false);

    /** The traits of a built-in resource. */
    public static KindTraits of(GroupResource resource) {
        String name = resource.toString();
        return new KindTraits(
                MetadataRules.of(resource),
                GENERATIONS.getOrDefault(name, Generation.NONE),
                CREATE_ON_UPDATE.contains(name),
                !CONDITIONAL_UPDATE.contains(name),
                RETURNS_DELETED.contains(name),
                STATUS_AT_CREATION.contains(name),
                DEPENDENTS.getOrDefault(name, Dependents.DELETED),
                !resource.group().equals("apiextensions.k8s.io"));
    }
}

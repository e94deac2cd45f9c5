package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import java.util.Set;

/**
 * How strictly a kind's metadata is checked. Upstream decides that for each kind.
 *
 * @param prefix for the {@code generateName} of a new object
 * @param prefixInUpdates whether an update's {@code generateName} must follow that rule too
 * @param anyFinalizer whether a finalizer needs no domain
 */
public record MetadataRules(
        NameRule name, NameRule prefix, boolean prefixInUpdates, boolean anyFinalizer) {

    static final MetadataRules CUSTOM =
            new MetadataRules(NameRule.SUBDOMAIN, NameRule.SUBDOMAIN, false, true);

    private static final Set<String> LABEL_NAMES = Set.of("namespaces", "services", "statefulsets");

    private static final Set<String> PATH_NAMES =
            words(
                    "roles rolebindings clusterroles clusterrolebindings apiservices"
                            + " certificatesigningrequests ipaddresses poddisruptionbudgets");

    private static final Set<String> PATH_PREFIXES = words("replicationcontrollers deviceclasses");

    private static final Set<String> PREFIX_IN_UPDATES =
            words(
                    "pods configmaps secrets serviceaccounts endpoints limitranges namespaces nodes"
                            + " persistentvolumes persistentvolumeclaims controllerrevisions jobs"
                            + " ingressclasses ingresses csinodes csistoragecapacities"
                            + " storageclasses volumeattachments volumeattributesclasses"
                            + " runtimeclasses endpointslices resourceclaims resourceclaimtemplates"
                            + " flowschemas prioritylevelconfigurations");

    /** CronJobs check theirs, but not in a write to the status. */
    private static final Set<String> ANY_FINALIZER =
            words(
                    "apiservices poddisruptionbudgets customresourcedefinitions leases"
                            + " runtimeclasses cronjobs");

    private static Set<String> words(String text) {
        return Set.of(text.split(" "));
    }

    static MetadataRules of(GroupResource resource) {
        String plural = resource.resource();
        // The core group's Events are named after the objects that they are about.
        boolean oldEvents = resource.equals(new GroupResource("", "events"));
        boolean admission = resource.group().equals("admissionregistration.k8s.io");
        NameRule name =
                LABEL_NAMES.contains(plural)
                        ? NameRule.LABEL
                        : oldEvents || PATH_NAMES.contains(plural)
                                ? NameRule.PATH_SEGMENT
                                : NameRule.SUBDOMAIN;
        return new MetadataRules(
                name,
                PATH_PREFIXES.contains(plural) ? NameRule.PATH_SEGMENT : name,
                admission || PREFIX_IN_UPDATES.contains(plural),
                admission || oldEvents || ANY_FINALIZER.contains(plural));
    }
}

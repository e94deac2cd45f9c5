package io.jarnetes.backup.export;

import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.backup.registry.Comparison;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.backup.values.RegistryNames.Place;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Recognizes the objects that controllers and operators create again. */
final class Generated {
    private static final Set<String> BOOKKEEPING =
            Set.of(
                    "ipaddresses",
                    "ranges",
                    "nodes",
                    "certificatesigningrequests",
                    "podcertificaterequests",
                    "csinodes",
                    "volumeattachments",
                    "resourceslices",
                    "csistoragecapacities");

    /** What Kubernetes' controllers create, and for which kinds of owners. */
    private static final Map<String, Set<String>> DEPENDENTS =
            Map.of(
                    "pods",
                    Set.of(
                            "ReplicaSet",
                            "ReplicationController",
                            "StatefulSet",
                            "DaemonSet",
                            "Job",
                            "Node"),
                    "replicasets",
                    Set.of("Deployment"),
                    "controllerrevisions",
                    Set.of("StatefulSet", "DaemonSet"),
                    "jobs",
                    Set.of("CronJob"),
                    "endpointslices",
                    Set.of("Service", "Endpoints"),
                    "resourceclaims",
                    Set.of("Pod"));

    /** An operator would create these again, but not with the same content. */
    private static final Set<String> DATA =
            Set.of("persistentvolumeclaims", "secrets", "configmaps");

    private static final Set<String> PUBLISHED_CONFIG_MAPS =
            Set.of(
                    "kube-root-ca.crt",
                    "openshift-service-ca.crt",
                    "extension-apiserver-authentication",
                    "kube-apiserver-legacy-service-account-token-tracking");

    private Generated() {}

    static boolean byType(Item item) {
        return Comparison.NOISE.contains(item.place().type())
                || BOOKKEEPING.contains(item.place().type());
    }

    /** For a key whose value is lost. */
    static boolean probably(Item item) {
        return DEPENDENTS.containsKey(item.place().type())
                || item.is("endpoints")
                || item.isDefaultAccount();
    }

    static boolean byName(Item item) {
        return item.name().matches("(services|endpoints|endpointslices)/default/kubernetes")
                || (item.is("clustertrustbundles")
                        && item.place().name().startsWith("kubernetes.io:kube-apiserver-serving:"))
                || (item.is("configmaps") && PUBLISHED_CONFIG_MAPS.contains(item.place().name()));
    }

    static boolean byController(Item item, ObjectNode object, Lookup lookup) {
        Place place = item.place();
        JsonNode owner = controller(object);
        return switch (place.type()) {
            case "secrets" -> Manifest.isGeneratedToken(object);
            case "serviceaccounts" -> item.isDefaultAccount() && isUnedited(object);
            case Item.CLAIMS -> owner != null && isEphemeral(item, owner, lookup);
            case "endpoints" -> followsService(item, object, lookup);
            default ->
                    owner != null
                            && !isOperator(owner)
                            && DEPENDENTS
                                    .getOrDefault(place.type(), Set.of())
                                    .contains(Ref.text(owner, "/kind"));
        };
    }

    /** A user, or a StatefulSet that shrinks, may also hand an ordinary PVC to a Pod. */
    private static boolean isEphemeral(Item claim, JsonNode owner, Lookup lookup) {
        String prefix = Ref.text(owner, "/name") + "-";
        if (!Ref.text(owner, "/kind").equals("Pod") || !claim.place().name().startsWith(prefix)) {
            return false;
        }
        ObjectNode pod = lookup.owner(claim, owner);
        return pod == null
                || pod.at("/spec/volumes")
                        .valueStream()
                        .filter(volume -> volume.has("ephemeral"))
                        .anyMatch(volume ->
                                claim.place().name().equals(prefix + Ref.text(volume, "/name")));
    }

    static boolean byOperator(Item item, ObjectNode object) {
        JsonNode owner = controller(object);
        return owner != null && isOperator(owner) && !DATA.contains(item.place().type());
    }

    private static boolean followsService(Item endpoints, ObjectNode object, Lookup lookup) {
        String key =
                lookup.key("services", endpoints.place().namespace(), endpoints.place().name());
        ObjectNode service = lookup.object(lookup.item(key, endpoints.revision()));
        if (service == null) {
            // A Service is deleted just before its Endpoints.
            service = lookup.object(lookup.last(key));
        }
        return service != null
                ? !service.at("/spec/selector").isEmpty()
                : object.at("/metadata/labels").has("endpoints.kubernetes.io/managed-by")
                        || Ref.text(object, "/metadata/managedFields/0/manager")
                                .equals("kube-controller-manager");
    }

    static @Nullable JsonNode controller(ObjectNode object) {
        return object.at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("controller").booleanValue(false))
                .findFirst()
                .orElse(null);
    }

    private static boolean isOperator(JsonNode owner) {
        return ResourceTable.builtIn().group(Manifest.group(owner)).isEmpty();
    }

    private static boolean isUnedited(ObjectNode account) {
        ObjectNode manifest = Manifest.of(account);
        return Set.of("apiVersion", "kind", "metadata").containsAll(manifest.propertyNames())
                && Set.of("name", "namespace")
                        .containsAll(manifest.path("metadata").propertyNames());
    }
}

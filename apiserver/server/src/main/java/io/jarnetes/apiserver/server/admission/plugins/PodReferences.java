package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The other objects that a pod names. A node may read those of its pods, so the mirror pods that it
 * creates itself must name none.
 */
public final class PodReferences {

    /** The fields of a spec that list containers. */
    public static final List<String> CONTAINERS =
            List.of("initContainers", "containers", "ephemeralContainers");

    private static final Map<String, String> VOLUMES =
            Map.of(
                    "configMap",
                    "configmaps (via configmap volumes)",
                    "secret",
                    "secrets (via secret volumes)",
                    "csi",
                    "csidrivers (via CSI volumes)",
                    "glusterfs",
                    "endpoints (via glusterFS volumes)",
                    "persistentVolumeClaim",
                    "persistentvolumeclaims",
                    "ephemeral",
                    "persistentvolumeclaims (via ephemeral volumes)",
                    "azureFile",
                    "secrets (via azureFile volumes)");

    private static final Map<String, String> PROJECTIONS =
            Map.of(
                    "configMap",
                    "configmaps (via projected volumes)",
                    "secret",
                    "secrets (via projected volumes)",
                    "serviceAccountToken",
                    "serviceaccounts (via projected volumes)",
                    "clusterTrustBundle",
                    "clustertrustbundles",
                    "podCertificate",
                    "podcertificates");

    private PodReferences() {}

    /** Why nobody may create this mirror pod; empty if it is allowed. */
    static Optional<String> refusedToMirrors(JsonNode spec) {
        if (!Trees.text(spec, "serviceAccountName").isEmpty()) {
            return Optional.of("a mirror pod may not reference service accounts");
        }
        if (namesSecret(spec)) {
            return Optional.of("a mirror pod may not reference secrets");
        }
        return spec.path("volumes")
                .valueStream()
                .flatMap(PodReferences::projections)
                .filter(source -> source.has("serviceAccountToken"))
                .findAny()
                .map(source -> "a mirror pod may not use ServiceAccountToken volume projections");
    }

    /** The first kind of object that a spec names, as refusals call it. */
    public static Optional<String> first(JsonNode spec) {
        if (!Trees.text(spec, "serviceAccountName").isEmpty()) {
            return Optional.of("serviceaccounts");
        }
        if (namesSecret(spec)) {
            return Optional.of("secrets");
        }
        if (names(spec, List.of("configMap", "configMapRef", "configMapKeyRef"))) {
            return Optional.of("configmaps");
        }
        if (!spec.path("resourceClaims").isEmpty()) {
            return Optional.of("resourceclaims");
        }
        return spec.path("volumes")
                .valueStream()
                .flatMap(volume ->
                        Stream.concat(
                                kinds(volume, VOLUMES),
                                projections(volume).flatMap(each -> kinds(each, PROJECTIONS))))
                .findFirst();
    }

    /** The sources of a projected volume; none for other volumes. */
    public static Stream<JsonNode> projections(JsonNode volume) {
        return Trees.items(volume, "projected", "sources").stream();
    }

    private static Stream<String> kinds(JsonNode source, Map<String, String> byField) {
        return source.propertyNames().stream()
                .flatMap(field -> Stream.ofNullable(byField.get(field)));
    }

    private static boolean namesSecret(JsonNode spec) {
        return spec.path("imagePullSecrets").valueStream().anyMatch(PodReferences::hasName)
                || names(
                        spec,
                        List.of(
                                "secret",
                                "secretRef",
                                "secretKeyRef",
                                "nodePublishSecretRef",
                                "azureFile"));
    }

    /** Whether one of these fields, at any depth, is a reference with a name. */
    private static boolean names(JsonNode tree, List<String> fields) {
        return fields.stream().map(tree::path).anyMatch(PodReferences::hasName)
                || tree.valueStream().anyMatch(child -> names(child, fields));
    }

    private static boolean hasName(JsonNode reference) {
        return !Trees.text(reference, "name").isEmpty()
                || !Trees.text(reference, "secretName").isEmpty();
    }
}

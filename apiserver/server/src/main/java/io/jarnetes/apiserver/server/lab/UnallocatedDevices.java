package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.kubemodel.Trees;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The part of {@link MissingAddons} for dynamic resource allocation, which our scheduler lacks. */
final class UnallocatedDevices {

    private static final String CAUSE =
            "Jarnetes' scheduler allocates no devices: unless upstream's kube-scheduler replaces it, ";

    private UnallocatedDevices() {}

    static Optional<String> of(AdmissionAttributes write, JsonNode object) {
        JsonNode spec = object.path("spec");
        return switch (write.groupResource()) {
            case "pods" -> pod(object);
            case "podtemplates" -> pod(object.path("template"));
            case "deployments.apps",
                    "statefulsets.apps",
                    "daemonsets.apps",
                    "replicasets.apps",
                    "replicationcontrollers",
                    "jobs.batch" ->
                    pod(spec.path("template"));
            case "cronjobs.batch" -> pod(Trees.at(spec, "jobTemplate", "spec", "template"));
            case "resourceclaims.resource.k8s.io", "resourceclaimtemplates.resource.k8s.io" ->
                    Optional.of(CAUSE + "ResourceClaims stay pending");
            case "deviceclasses.resource.k8s.io" ->
                    spec.hasNonNull("extendedResourceName")
                            ? Optional.of(CAUSE + "extendedResourceName has no effect")
                            : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static Optional<String> pod(JsonNode pod) {
        return Trees.at(pod, "spec", "resourceClaims").isEmpty()
                ? Optional.empty()
                : Optional.of(
                        CAUSE
                                + "a Pod with resourceClaims gets a node without devices, and may first wait for its claims to exist");
    }
}

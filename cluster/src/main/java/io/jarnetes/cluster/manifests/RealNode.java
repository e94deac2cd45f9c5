package io.jarnetes.cluster.manifests;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.node.ControlPlaneNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds the edits that break a component under a kubelet. Our programs run without a container and
 * wouldn't notice them, so they aren't started with one.
 */
public record RealNode(Manifests manifests) {

    /**
     * @param field the part of the manifest that is wrong
     */
    public record Fault(String field, String cause, String cure) {}

    /** The faults of a component's valid manifest. */
    public List<Fault> faults(Manifest manifest) {
        List<Fault> faults = new ArrayList<>(new Mounts(manifests, manifest).faults());
        String image = Trees.text(manifests.original(manifest).container(), "image");
        if (!Trees.text(manifest.container(), "image").equals(image)) {
            faults.add(new Fault("image", "the node has no such image", "use " + image));
        }
        if (!Trees.flag(manifest.pod(), "spec", "hostNetwork")) {
            faults.add(
                    new Fault(
                            "hostNetwork",
                            "the Pod can't reach the node's addresses",
                            "set hostNetwork: true"));
        }
        if (security(manifest, "runAsUser").asLong(0) != 0
                || security(manifest, "runAsNonRoot").asBoolean(false)) {
            faults.add(
                    new Fault(
                            "securityContext",
                            "only root may read the keys of the control plane",
                            "remove runAsUser and runAsNonRoot"));
        }
        Stream.of("startupProbe", "livenessProbe", "readinessProbe")
                .filter(probe -> missesThePorts(manifest, manifest.container().path(probe)))
                .map(probe ->
                        new Fault(
                                probe,
                                "the %s has a port on which nothing listens".formatted(probe),
                                "use " + String.join(" or ", ports(manifest))))
                .forEach(faults::add);
        ControlPlaneNode.rejection(PodValidation.knownFields(manifest))
                .map(why -> new Fault("spec", "the node rejects the Pod: " + why, "undo that edit"))
                .ifPresent(faults::add);
        return faults;
    }

    /** The other files with another version of this manifest's Pod. A kubelet may run any. */
    public static List<Manifest> copies(Manifest manifest, List<Manifest> files) {
        return files.stream()
                .filter(other -> other.isValid() && other.key().equals(manifest.key()))
                .filter(other -> !other.file().equals(manifest.file()))
                .filter(other -> !other.pod().equals(manifest.pod()))
                .toList();
    }

    private static JsonNode security(Manifest manifest, String field) {
        JsonNode own = manifest.container().path("securityContext").path(field);
        return own.isMissingNode() ? manifest.pod().at("/spec/securityContext").path(field) : own;
    }

    private static boolean missesThePorts(Manifest manifest, JsonNode probe) {
        JsonNode port = probe.findPath("port");
        String number =
                manifest.container()
                        .path("ports")
                        .valueStream()
                        .filter(named -> named.path("name").equals(port))
                        .findFirst()
                        .map(named -> named.path("containerPort"))
                        .orElse(port)
                        .asString("");
        List<String> ports = ports(manifest);
        return !number.isEmpty() && !ports.isEmpty() && !ports.contains(number);
    }

    /** The ports that the program's flags name. */
    private static List<String> ports(Manifest manifest) {
        return Stream.of(
                        "secure-port",
                        "listen-client-urls",
                        "listen-client-http-urls",
                        "listen-metrics-urls",
                        "listen-peer-urls")
                .flatMap(flag -> manifest.urls(flag).stream())
                .map(url -> url.substring(url.lastIndexOf(':') + 1))
                .distinct()
                .toList();
    }
}

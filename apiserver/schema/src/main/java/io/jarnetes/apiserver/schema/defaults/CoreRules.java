package io.jarnetes.apiserver.schema.defaults;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults of the core group that depend on other fields. */
final class CoreRules {
    private static final String CORE = "io.k8s.api.core.v1.";
    private static final String HOST_PART = "[a-zA-Z0-9]+(?:-+[a-zA-Z0-9]+)*";
    private static final Pattern REPOSITORY =
            Pattern.compile(
                    "(?!\\p{XDigit}{64}$)(?:(?:%1$s(?:\\.%1$s)*|\\[[0-9a-fA-F:]+\\])(?::\\d+)?/)?"
                                    .formatted(HOST_PART)
                            + "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*"
                            + "(?:/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*");
    private static final int MAX_REPOSITORY = 255;
    private static final long CLIENT_IP_SECONDS = 10_800;

    private CoreRules() {}

    static void addTo(Map<String, Consumer<ObjectNode>> rules) {
        rules.put(CORE + "Pod", PodRules::pod);
        rules.put(CORE + "Container", CoreRules::container);
        rules.put(CORE + "EphemeralContainer", CoreRules::container);
        rules.put(CORE + "Volume", CoreRules::volume);
        rules.put(CORE + "Service", CoreRules::service);
        rules.put(CORE + "ReplicationController", CoreRules::replicationController);
        rules.put(CORE + "Namespace", CoreRules::namespace);
        rules.put(CORE + "PersistentVolume", CoreRules::persistentVolume);
        rules.put(CORE + "NodeStatus", CoreRules::nodeStatus);
        rules.put(CORE + "LimitRangeItem", CoreRules::limitRangeItem);
    }

    private static void container(ObjectNode container) {
        if (Trees.text(container, "imagePullPolicy").isEmpty()) {
            container.put("imagePullPolicy", pullPolicy(Trees.text(container, "image")));
        }
    }

    /**
     * {@code Always} for the tag {@code latest}, which is also the tag of an image without tag and
     * digest.
     */
    static String pullPolicy(String image) {
        int at = image.indexOf('@');
        String name = at < 0 ? image : image.substring(0, at);
        int colon = name.lastIndexOf(':');
        boolean tagged = colon > name.lastIndexOf('/');
        String repository = tagged ? name.substring(0, colon) : name;
        String path = repository.contains("/") ? repository : "library/" + repository;
        if (path.length() > MAX_REPOSITORY || !REPOSITORY.matcher(repository).matches()) {
            return "IfNotPresent";
        }
        boolean latest = tagged ? name.substring(colon + 1).equals("latest") : at < 0;
        return latest ? "Always" : "IfNotPresent";
    }

    private static void volume(ObjectNode volume) {
        boolean hasSource = volume.properties().stream().anyMatch(e -> !e.getKey().equals("name"));
        if (!hasSource) {
            volume.putObject("emptyDir");
        }
        if (volume.get("image") instanceof ObjectNode image
                && Trees.text(image, "pullPolicy").isEmpty()) {
            image.put("pullPolicy", pullPolicy(Trees.text(image, "reference")));
        }
    }

    /** The same spec inside a VolumeAttachment doesn't get these defaults. */
    private static void persistentVolume(ObjectNode volume) {
        ObjectNode spec = Trees.child(volume, "spec");
        if (Trees.unset(spec.get("persistentVolumeReclaimPolicy"))) {
            spec.put("persistentVolumeReclaimPolicy", "Retain");
        }
        spec.putIfAbsent("volumeMode", spec.stringNode("Filesystem"));
    }

    private static void service(ObjectNode service) {
        ObjectNode spec = Trees.child(service, "spec");
        affinity(spec);
        String type = Trees.text(spec, "type").isEmpty() ? "ClusterIP" : Trees.text(spec, "type");
        for (ObjectNode port : Trees.objects(spec, "ports")) {
            if (Trees.unset(port.get("targetPort"))) {
                port.set("targetPort", port.path("port").deepCopy());
            }
        }
        boolean balanced = type.equals("LoadBalancer");
        boolean external =
                balanced
                        || type.equals("NodePort")
                        || type.equals("ClusterIP") && !spec.path("externalIPs").isEmpty();
        if (external && Trees.text(spec, "externalTrafficPolicy").isEmpty()) {
            spec.put("externalTrafficPolicy", "Cluster");
        }
        if (!spec.has("internalTrafficPolicy")
                && List.of("NodePort", "LoadBalancer", "ClusterIP").contains(type)) {
            spec.put("internalTrafficPolicy", "Cluster");
        }
        if (balanced && !spec.has("allocateLoadBalancerNodePorts")) {
            spec.put("allocateLoadBalancerNodePorts", true);
        }
        if (balanced && service.at("/status/loadBalancer") instanceof ObjectNode balancer) {
            for (ObjectNode ingress : Trees.objects(balancer, "ingress")) {
                if (ingress.has("ip") && !ingress.has("ipMode")) {
                    ingress.put("ipMode", "VIP");
                }
            }
        }
    }

    private static void affinity(ObjectNode spec) {
        if (!Trees.text(spec, "sessionAffinity").equals("ClientIP")) {
            spec.remove("sessionAffinityConfig");
        } else if (spec.at("/sessionAffinityConfig/clientIP/timeoutSeconds").isMissingNode()) {
            spec.putObject("sessionAffinityConfig")
                    .putObject("clientIP")
                    .put("timeoutSeconds", CLIENT_IP_SECONDS);
        }
    }

    private static void replicationController(ObjectNode controller) {
        JsonNode labels = controller.at("/spec/template/metadata/labels");
        if (labels.isEmpty()) {
            return;
        }
        ObjectNode spec = Trees.child(controller, "spec");
        if (spec.path("selector").isEmpty()) {
            spec.set("selector", labels.deepCopy());
        }
        ObjectNode metadata = Trees.child(controller, "metadata");
        if (metadata.path("labels").isEmpty()) {
            metadata.set("labels", labels.deepCopy());
        }
    }

    private static void namespace(ObjectNode namespace) {
        ObjectNode metadata = Trees.child(namespace, "metadata");
        String name = Trees.text(metadata, "name");
        if (!name.isEmpty()) {
            Trees.child(metadata, "labels").put("kubernetes.io/metadata.name", name);
        }
    }

    private static void nodeStatus(ObjectNode status) {
        if (!status.has("allocatable") && !status.path("capacity").isEmpty()) {
            status.set("allocatable", status.path("capacity").deepCopy());
        }
    }

    private static void limitRangeItem(ObjectNode item) {
        if (Trees.text(item, "type").equals("Container")) {
            ObjectNode limits = Trees.child(item, "default");
            ObjectNode requests = Trees.child(item, "defaultRequest");
            Trees.fill(item.get("max"), limits);
            Trees.fill(limits, requests);
            Trees.fill(item.get("min"), requests);
        }
    }
}

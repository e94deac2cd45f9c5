package io.jarnetes.node;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The contents of a Node object, as a kubelet would write them. */
final class NodeObject {

    private static final String OS = "linux";
    private static final String ARCHITECTURE = "amd64";
    private static final String CONTAINER_RUNTIME = "simulated://1.0.0";

    /** The key of the label and the taint. They are for users; the API server trusts neither. */
    static final String SIMULATED = "jarnetes.io/simulated";

    /** The API server and upstream's scheduler allow these only on nodes that declare them. */
    private static final List<String> FEATURES =
            List.of(
                    "InPlacePodLevelResourcesVerticalScaling",
                    "InPlacePodVerticalScalingInitContainers",
                    "RestartAllContainersOnContainerExits");

    private NodeObject() {}

    /** The object with which a node registers. */
    static ObjectNode registration(String name, boolean tainted) {
        ObjectNode taint = Json.of("key", SIMULATED, "value", "true", "effect", "NoSchedule");
        return Json.of(
                "metadata",
                Json.of(
                        "name",
                        name,
                        "labels",
                        labels(name),
                        "annotations",
                        Json.of("volumes.kubernetes.io/controller-managed-attach-detach", "true")),
                "spec",
                tainted ? Json.of("taints", Trees.array().add(taint)) : Trees.object());
    }

    static ObjectNode labels(String name) {
        return Json.of(
                        "beta.kubernetes.io/arch", ARCHITECTURE,
                        "beta.kubernetes.io/os", OS,
                        "kubernetes.io/arch", ARCHITECTURE,
                        "kubernetes.io/hostname", name,
                        "kubernetes.io/os", OS)
                .put(SIMULATED, "true");
    }

    /** The whole status, with all conditions good. */
    static ObjectNode status(
            String name, String address, InetSocketAddress logs, String version, Instant now) {
        return Json.of(
                "addresses",
                addresses(logs.getAddress().getHostAddress(), address),
                "allocatable",
                allocatable(),
                "capacity",
                capacity(),
                "conditions",
                conditions(now, now),
                "daemonEndpoints",
                Json.of("kubeletEndpoint", Json.of("Port", logs.getPort())),
                "declaredFeatures",
                FEATURES,
                "nodeInfo",
                info(name, version));
    }

    /** The resources of the simulated machine. */
    static ObjectNode capacity() {
        return resources("4", "8010Mi", "101430Mi");
    }

    /** The part of the machine's resources that is for pods. */
    static ObjectNode allocatable() {
        return resources("3920m", "7910Mi", "93492209510");
    }

    /** API servers prefer the host name, so that is the real address, at which logs are served. */
    private static ArrayNode addresses(String host, String address) {
        return Trees.array()
                .add(Json.of("type", "InternalIP", "address", address))
                .add(Json.of("type", "Hostname", "address", host));
    }

    private static ObjectNode resources(String cpu, String memory, String storage) {
        return Json.of(
                "cpu",
                cpu,
                "ephemeral-storage",
                storage,
                "hugepages-1Gi",
                "0",
                "hugepages-2Mi",
                "0",
                "memory",
                memory,
                "pods",
                "110");
    }

    /**
     * @param since when the conditions became so
     */
    static ArrayNode conditions(Instant since, Instant now) {
        return Trees.array()
                .add(
                        condition(
                                "MemoryPressure",
                                "False",
                                "KubeletHasSufficientMemory",
                                "kubelet has sufficient memory available",
                                since,
                                now))
                .add(
                        condition(
                                "DiskPressure",
                                "False",
                                "KubeletHasNoDiskPressure",
                                "kubelet has no disk pressure",
                                since,
                                now))
                .add(
                        condition(
                                "PIDPressure",
                                "False",
                                "KubeletHasSufficientPID",
                                "kubelet has sufficient PID available",
                                since,
                                now))
                .add(
                        condition(
                                "Ready",
                                "True",
                                "KubeletReady",
                                "kubelet is posting ready status",
                                since,
                                now));
    }

    private static ObjectNode condition(
            String type, String status, String reason, String message, Instant since, Instant now) {
        return Json.of(
                "type", type,
                "status", status,
                "lastHeartbeatTime", KubeObject.time(now),
                "lastTransitionTime", KubeObject.time(since),
                "reason", reason,
                "message", message);
    }

    /** Without runningInUserNamespace: the official Java client before 28 refuses such a Node. */
    private static ObjectNode info(String name, String version) {
        String id =
                java.util
                        .UUID
                        .nameUUIDFromBytes(name.getBytes(java.nio.charset.StandardCharsets.UTF_8))
                        .toString();
        return Json.of(
                "architecture", ARCHITECTURE,
                "bootID", id,
                "containerRuntimeVersion", CONTAINER_RUNTIME,
                "kernelVersion", "6.12.0",
                "kubeProxyVersion", "",
                "kubeletVersion", version,
                "machineID", id.replace("-", ""),
                "operatingSystem", OS,
                "osImage", "Jarnetes simulated node",
                "systemUUID", id);
    }
}

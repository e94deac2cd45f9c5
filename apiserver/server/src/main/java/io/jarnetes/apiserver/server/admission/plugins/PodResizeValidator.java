package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.StatusCause;
import io.jarnetes.apiserver.formats.errors.StatusDetails;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** PodResizeValidator: a pod can't grow beyond the size of its node. */
final class PodResizeValidator implements AdmissionPlugin {

    private final Listers listers;

    PodResizeValidator(Listers listers) {
        this.listers = listers;
    }

    @Override
    public String name() {
        return "PodResizeValidator";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        ObjectNode pod = attributes.object();
        ObjectNode old = attributes.oldObject();
        if (!attributes.isResource("", "pods", "resize") || pod == null || old == null) {
            return;
        }
        String name = Trees.text(pod, "spec", "nodeName");
        boolean same =
                Trees.number(pod, 0, "metadata", "generation")
                        == Trees.number(old, 0, "metadata", "generation");
        if (name.isEmpty() || same) {
            return;
        }
        ObjectNode node =
                listers.get("", "nodes", "", name)
                        .orElseThrow(() ->
                                Refusals.forbidden(attributes, "node \"" + name + "\" not found"));
        String os = Trees.map(node, "metadata", "labels").getOrDefault("kubernetes.io/os", "linux");
        if (!os.equals("linux")) {
            throw refusal(
                    attributes,
                    "pod resize is only supported on linux nodes, node \"%s\" is \"%s\""
                            .formatted(name, os),
                    "UnsupportedPlatform");
        }
        String tooMuch = tooMuch(pod, node);
        if (!tooMuch.isEmpty()) {
            throw refusal(
                    attributes,
                    "node didn't have enough allocatable resources: " + tooMuch,
                    "NodeCapacity");
        }
    }

    private static String tooMuch(ObjectNode pod, ObjectNode node) {
        Map<String, Quantity> requests = PodResources.wanted(pod, "requests");
        Map<String, Quantity> room = PodResources.quantities(node, "status", "allocatable");
        Quantity cpu = requests.getOrDefault("cpu", Quantity.ZERO);
        Quantity cpuRoom = room.getOrDefault("cpu", Quantity.ZERO);
        Quantity memory = requests.getOrDefault("memory", Quantity.ZERO);
        Quantity memoryRoom = room.getOrDefault("memory", Quantity.ZERO);
        List<String> texts = new ArrayList<>();
        if (cpu.compareTo(cpuRoom) > 0) {
            texts.add(text("cpu", cpu.milliValue(), cpuRoom.milliValue()));
        }
        if (memory.compareTo(memoryRoom) > 0) {
            texts.add(text("memory", memory.longValue(), memoryRoom.longValue()));
        }
        return String.join("; ", texts);
    }

    private static String text(String resource, long requested, long allocatable) {
        return resource + ", requested: " + requested + ", allocatable: " + allocatable;
    }

    private static ApiException refusal(AdmissionAttributes attributes, String why, String reason) {
        ApiStatus status = Refusals.forbidden(attributes, why).status();
        return new ApiException(
                new ApiStatus(
                        status.code(),
                        status.reason(),
                        status.message(),
                        new StatusDetails(
                                attributes.name(),
                                attributes.group(),
                                attributes.resource(),
                                "",
                                List.of(new StatusCause(reason, "", "")),
                                0)));
    }
}

package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.endpoints.request.Forwarding;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** How the paths of a kubelet name Pods and containers. */
final class KubeletPaths {

    private KubeletPaths() {}

    static String pod(JsonNode pod) {
        return Forwarding.path("/" + Trees.namespace(pod) + "/" + Trees.name(pod));
    }

    /**
     * @param asked empty for the only container
     * @throws ApiException 400 if the Pod has no such container
     */
    static String container(JsonNode pod, String asked) {
        List<JsonNode> usual = Trees.items(pod, "spec", "containers");
        String name =
                asked.isEmpty() && usual.size() == 1 ? Trees.text(usual.getFirst(), "name") : asked;
        List<String> names =
                Stream.of("initContainers", "containers", "ephemeralContainers")
                        .flatMap(field -> Trees.items(pod, "spec", field).stream())
                        .map(each -> Trees.text(each, "name"))
                        .toList();
        if (name.isEmpty()) {
            throw ApiException.badRequest(
                    "a container name must be specified for pod %s, choose one of: [%s]"
                            .formatted(Trees.name(pod), String.join(" ", names)));
        }
        if (!names.contains(name)) {
            throw ApiException.badRequest(
                    "container " + name + " is not valid for pod " + Trees.name(pod));
        }
        return pod(pod) + "/" + name;
    }
}

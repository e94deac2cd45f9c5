package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.kubemodel.Quantity;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A pod's quality of service class, from its containers' requests and limits. */
public final class PodQos {

    private static final List<String> RESOURCES = List.of("cpu", "memory");

    private PodQos() {}

    public static String of(JsonNode spec) {
        JsonNode podLevel = spec.path("resources");
        // Even empty resources of the Pod decide in place of its containers'.
        if (podLevel.isObject()) {
            return !present(podLevel)
                    ? "BestEffort"
                    : guaranteed(podLevel) ? "Guaranteed" : "Burstable";
        }
        boolean any = false;
        boolean all = true;
        for (String list : List.of("containers", "initContainers")) {
            for (JsonNode container : spec.path(list)) {
                any |= present(container.path("resources"));
                all &= guaranteed(container.path("resources"));
            }
        }
        if (!any) {
            return "BestEffort";
        }
        return all ? "Guaranteed" : "Burstable";
    }

    private static boolean present(JsonNode resources) {
        for (String kind : List.of("requests", "limits")) {
            for (String name : RESOURCES) {
                if (!isZero(resources.path(kind).path(name))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean guaranteed(JsonNode resources) {
        for (String name : RESOURCES) {
            JsonNode limit = resources.path("limits").path(name);
            JsonNode request = resources.path("requests").path(name);
            boolean same =
                    request.isMissingNode()
                            || Quantity.at(request).compareTo(Quantity.at(limit)) == 0;
            if (isZero(limit) || !same) {
                return false;
            }
        }
        return true;
    }

    private static boolean isZero(JsonNode quantity) {
        String text = quantity.asString("");
        return text.isEmpty() || text.equals("0");
    }
}

package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.kubemodel.Quantity;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A pod's quality of service class, from its containers' requests and limits. */
public final class PodQos {

    private static final List<String> RESOURCES = List.of("cpu", "memory");

    private PodQos() {}

    public static String of(JsonNode spec) {
        JsonNode podLevel = spec.path("resources");
        boolean ownResources =
                Stream.of("requests", "limits")
                        .flatMap(kind -> podLevel.path(kind).propertyNames().stream())
                        .anyMatch(PodLevelResources::supported);
        Set<String> classes = new HashSet<>();
        if (ownResources) {
            addClasses(podLevel, classes);
        } else {
            for (String list : List.of("containers", "initContainers")) {
                spec.path(list)
                        .forEach(container -> addClasses(container.path("resources"), classes));
            }
        }
        return classes.size() > 1 ? "Burstable" : classes.stream().findAny().orElse("BestEffort");
    }

    private static void addClasses(JsonNode resources, Set<String> classes) {
        for (String name : RESOURCES) {
            Quantity request = Quantity.at(resources, "requests", name);
            if (request.compareTo(Quantity.at(resources, "limits", name)) != 0) {
                classes.add("Burstable");
            } else {
                classes.add(request.compareTo(Quantity.ZERO) == 0 ? "BestEffort" : "Guaranteed");
            }
        }
    }
}

package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Finds containers, volumes and claims in the lists of a pod's spec. */
final class PodLists {

    private PodLists() {}

    /** All containers, init containers first. */
    static List<Field> containers(Field spec) {
        List<Field> all = regularContainers(spec);
        all.addAll(spec.at("ephemeralContainers").items());
        return all;
    }

    /** The same without ephemeral containers. */
    static List<Field> regularContainers(Field spec) {
        List<Field> all = spec.at("initContainers").items();
        all.addAll(spec.at("containers").items());
        return all;
    }

    /** The item of a list with this name; a missing node if there is none. */
    static JsonNode named(JsonNode list, String name) {
        for (JsonNode each : list) {
            if (Trees.text(each, "name").equals(name)) {
                return each;
            }
        }
        return list.path(-1);
    }
}

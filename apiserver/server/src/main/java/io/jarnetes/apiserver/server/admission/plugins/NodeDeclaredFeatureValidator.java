package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.text.GoQuote;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Refuses a resize that needs a feature which the pod's node doesn't declare. */
record NodeDeclaredFeatureValidator(Listers listers) implements AdmissionPlugin {

    @Override
    public String name() {
        return "NodeDeclaredFeatureValidator";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        if (!attributes.isResource("", "pods", "resize")) {
            return;
        }
        JsonNode spec = Trees.at(attributes.object(), "spec");
        String name = Trees.text(spec, "nodeName");
        Set<String> needed = needed(Trees.at(attributes.oldObject(), "spec"), spec);
        if (name.isEmpty() || needed.isEmpty()) {
            return;
        }
        ObjectNode node =
                listers.get("", "nodes", "", name)
                        .orElseThrow(() ->
                                Refusals.forbidden(
                                        attributes, "node " + GoQuote.of(name) + " not found"));
        Trees.texts(node, "status", "declaredFeatures").forEach(needed::remove);
        if (!needed.isEmpty()) {
            throw Refusals.forbidden(
                    attributes,
                    "pod update requires features %s which are not available on node %s"
                            .formatted(String.join(", ", needed), GoQuote.of(name)));
        }
    }

    private static Set<String> needed(JsonNode before, JsonNode after) {
        Set<String> needed = new TreeSet<>();
        if (resized(before, after)) {
            needed.add("InPlacePodLevelResourcesVerticalScaling");
        }
        JsonNode containers = before.path("initContainers");
        for (int i = 0; i < containers.size(); i++) {
            if (!new Container(containers.path(i)).sidecar()
                    && resized(containers.path(i), after.path("initContainers").path(i))) {
                needed.add("InPlacePodVerticalScalingInitContainers");
            }
        }
        return needed;
    }

    private static boolean resized(JsonNode before, JsonNode after) {
        return Stream.of("requests", "limits")
                .anyMatch(kind ->
                        !Trees.map(before, "resources", kind)
                                .equals(Trees.map(after, "resources", kind)));
    }
}

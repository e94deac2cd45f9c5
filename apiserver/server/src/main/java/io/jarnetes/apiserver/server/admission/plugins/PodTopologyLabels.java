package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** PodTopologyLabels: a pod that gets a node gets the labels of its zone and region too. */
final class PodTopologyLabels implements AdmissionPlugin {

    private static final List<String> LABELS =
            List.of("topology.kubernetes.io/zone", "topology.kubernetes.io/region");

    private final Listers listers;

    PodTopologyLabels(Listers listers) {
        this.listers = listers;
    }

    @Override
    public String name() {
        return "PodTopologyLabels";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE;
    }

    @Override
    public void mutate(AdmissionAttributes attributes) {
        ObjectNode object = attributes.object();
        if (object == null) {
            return;
        }
        if (attributes.isResource("", "pods")) {
            label(object, Trees.text(object, "spec", "nodeName"));
        } else if (attributes.isResource("", "pods", "binding")
                && Trees.text(object, "target", "kind").equals("Node")) {
            // The registry hands the labels of a binding on to its pod.
            label(object, Trees.text(object, "target", "name"));
        }
    }

    private void label(ObjectNode object, String node) {
        if (node.isEmpty()) {
            return;
        }
        Map<String, String> labels =
                listers.get("", "nodes", "", node)
                        .map(found -> Trees.map(found, "metadata", "labels"))
                        .orElse(Map.of());
        for (String label : LABELS) {
            String value = labels.get(label);
            if (value != null) {
                Trees.child(Trees.child(object, "metadata"), "labels").put(label, value);
            }
        }
    }
}

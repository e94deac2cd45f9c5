package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import io.jarnetes.kubemodel.RequiredNodeAffinity;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A pod may keep other pods off its node, but not out of a whole zone. */
final class LimitPodHardAntiAffinityTopology implements AdmissionPlugin {

    private static final String HOSTNAME = "kubernetes.io/hostname";

    @Override
    public String name() {
        return "LimitPodHardAntiAffinityTopology";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        ObjectNode pod = attributes.pod().orElse(null);
        if (pod == null) {
            return;
        }
        for (JsonNode term :
                Trees.at(
                        pod,
                        "spec",
                        "affinity",
                        "podAntiAffinity",
                        RequiredNodeAffinity.REQUIRED)) {
            String key = Trees.text(term, "topologyKey");
            if (!key.equals(HOSTNAME)) {
                throw Refusals.forbidden(
                        attributes,
                        "affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey "
                                + key
                                + " but only key "
                                + HOSTNAME
                                + " is allowed");
            }
        }
    }
}

package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.node.ObjectNode;

/** A pod that requests an extended resource tolerates the taint with that resource's name. */
final class ExtendedResourceToleration implements AdmissionPlugin {

    @Override
    public String name() {
        return "ExtendedResourceToleration";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void mutate(AdmissionAttributes attributes) {
        ObjectNode pod = attributes.pod().orElse(null);
        if (pod == null) {
            return;
        }
        ObjectNode spec = Trees.child(pod, "spec");
        for (String resource : PodResources.withoutOverhead(pod, "requests").keySet()) {
            ObjectNode wanted =
                    Json.of("key", resource, "operator", "Exists", "effect", Taint.NO_SCHEDULE);
            if (PodResources.extended(resource)
                    && !Toleration.allOf(spec.path("tolerations"))
                            .contains(Toleration.of(wanted))) {
                Trees.children(spec, "tolerations").add(wanted);
            }
        }
    }
}

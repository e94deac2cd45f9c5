package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import io.jarnetes.kubemodel.Trees;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A Service may keep or lose its external IPs, but gets no new ones. */
final class DenyServiceExternalIPs implements AdmissionPlugin {

    @Override
    public String name() {
        return "DenyServiceExternalIPs";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        if (attributes.isResource("", "services")
                && !addresses(attributes.oldObject()).containsAll(addresses(attributes.object()))) {
            throw Refusals.forbidden(
                    attributes, "Use of external IPs is denied by admission control");
        }
    }

    private static Set<String> addresses(@Nullable ObjectNode service) {
        return Set.copyOf(Trees.texts(service, "spec", "externalIPs"));
    }
}

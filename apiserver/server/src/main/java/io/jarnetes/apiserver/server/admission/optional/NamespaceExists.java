package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;

/** Refuses writes in a namespace that doesn't exist. */
record NamespaceExists(Listers listers) implements AdmissionPlugin {

    @Override
    public String name() {
        return "NamespaceExists";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation != Operation.CONNECT;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        if (attributes.inNamespace()) {
            listers.namespace(attributes.namespace());
        }
    }
}

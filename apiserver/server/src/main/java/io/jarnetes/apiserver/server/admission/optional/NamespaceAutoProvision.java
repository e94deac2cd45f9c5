package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.NamespaceCreator;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import io.jarnetes.apiserver.server.lookup.Listers;

/** Creates the namespace of a new object if it doesn't exist. */
record NamespaceAutoProvision(Listers listers, NamespaceCreator creator)
        implements AdmissionPlugin {

    @Override
    public String name() {
        return "NamespaceAutoProvision";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE;
    }

    @Override
    public void mutate(AdmissionAttributes attributes) {
        if (attributes.dryRun()
                || !attributes.inNamespace()
                || listers.get("", "namespaces", "", attributes.namespace()).isPresent()) {
            return;
        }
        try {
            creator.create(attributes.namespace());
        } catch (ApiException e) {
            if (!e.is("AlreadyExists")) {
                throw e.is("Forbidden") ? e : Refusals.forbidden(attributes, e.status().message());
            }
        }
    }
}

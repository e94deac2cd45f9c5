package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;

/** Refuses every write. */
final class AlwaysDeny implements AdmissionPlugin {

    @Override
    public String name() {
        return "AlwaysDeny";
    }

    @Override
    public boolean handles(Operation operation) {
        return true;
    }

    @Override
    public void mutate(AdmissionAttributes attributes) {
        validate(attributes);
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        throw Refusals.forbidden(attributes, "admission control is denying all modifications");
    }
}

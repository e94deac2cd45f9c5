package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;

/** Has no objection to any request. The other plugins may still refuse it. */
final class AlwaysAdmit implements AdmissionPlugin {

    @Override
    public String name() {
        return "AlwaysAdmit";
    }

    @Override
    public boolean handles(Operation operation) {
        return false;
    }
}

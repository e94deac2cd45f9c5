package io.jarnetes.apiserver.server.listers;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.QuotaLedger;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import jakarta.inject.Inject;
import java.util.Objects;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/** Writes the statuses of ResourceQuotas through the registry. */
public final class RegistryQuotas implements QuotaLedger {

    private static final GroupResource QUOTAS = new GroupResource("", "resourcequotas");

    private final Registry registry;

    @Inject
    public RegistryQuotas(Registry registry) {
        this.registry = registry;
    }

    @Override
    public void change(String namespace, String name, UnaryOperator<ObjectNode> change) {
        Store status = registry.find(QUOTAS, "status").orElseThrow();
        try {
            status.update(
                    RequestContext.internal(namespace),
                    name,
                    quota -> change.apply(Objects.requireNonNull(quota)),
                    false,
                    AdmissionHook.NONE);
        } catch (ApiException e) {
            if (!e.is("NotFound")) {
                throw e;
            }
        }
    }
}

package io.jarnetes.apiserver.server.registry.resource;

import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import tools.jackson.databind.node.ObjectNode;

/** ResourceClaims: requests for devices, and what they were given. */
public final class ResourceClaims implements Strategy {

    public static final Declaration KIND =
            Declaration.of("resource.k8s.io", "resourceclaims")
                    .prefixInUpdates()
                    .returnsDeleted()
                    .disabled(
                            "spec.devices.requests.*.exactly.derivedAttributes",
                            "spec.devices.requests.*.firstAvailable.*.derivedAttributes",
                            "status.allocation.devices.results.*.skipNodeOperations")
                    .statusKeeps("metadata")
                    .guard(AdminAccess::new)
                    .strategy(_ -> new ResourceClaims());

    private ResourceClaims() {}

    @Override
    public void prepareForStatusUpdate(RequestContext context, ObjectNode claim, ObjectNode old) {
        ClaimStatusRules.dropDeallocated(claim, old);
    }

    @Override
    public void validate(Field object) {
        ClaimRules.claim(object);
    }

    @Override
    public void validateUpdate(Field claim, ObjectNode old) {
        claim.at("spec").unchanged(old.path("spec"), "resource.v1.ResourceClaimSpec");
    }

    @Override
    public void validateStatusUpdate(Field claim, ObjectNode old) {
        ClaimStatusRules.validate(claim, old);
    }
}

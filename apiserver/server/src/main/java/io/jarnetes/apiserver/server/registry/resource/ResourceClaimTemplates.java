package io.jarnetes.apiserver.server.registry.resource;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import tools.jackson.databind.node.ObjectNode;

/** ResourceClaimTemplates, from which each Pod gets a ResourceClaim of its own. */
public final class ResourceClaimTemplates implements Strategy {

    public static final Declaration KIND =
            Declaration.of("resource.k8s.io", "resourceclaimtemplates")
                    .prefixInUpdates()
                    .returnsDeleted()
                    .disabled(
                            "spec.spec.devices.requests.*.exactly.derivedAttributes",
                            "spec.spec.devices.requests.*.firstAvailable.*.derivedAttributes")
                    .guard(AdminAccess::new)
                    .strategy(_ -> new ResourceClaimTemplates());

    private ResourceClaimTemplates() {}

    @Override
    public void validate(Field template) {
        MetaValidation.validateTemplate(template.at("spec").at("metadata"));
        ClaimRules.claim(template.at("spec"));
    }

    @Override
    public void validateUpdate(Field template, ObjectNode old) {
        validate(template);
        template.at("spec").unchanged(old.path("spec"), "resource.v1.ResourceClaimTemplateSpec");
    }
}

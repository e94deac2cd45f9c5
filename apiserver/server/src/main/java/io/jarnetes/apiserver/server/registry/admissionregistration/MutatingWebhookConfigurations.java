package io.jarnetes.apiserver.server.registry.admissionregistration;

import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;

/** Configurations of mutating admission webhooks. */
public final class MutatingWebhookConfigurations {

    public static final Declaration KIND =
            Declaration.of("admissionregistration.k8s.io", "mutatingwebhookconfigurations")
                    .prefixInUpdates()
                    .anyFinalizer()
                    .generation(Generation.EXACT_BODY)
                    .conditionalUpdate()
                    .strategy(_ -> new WebhookRules());

    private MutatingWebhookConfigurations() {}
}

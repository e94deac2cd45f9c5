package io.jarnetes.apiserver.server.registry.admissionregistration;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Configurations of mutating admission webhooks. */
public final class MutatingWebhookConfigurations implements Strategy {

    public static final Declaration KIND =
            Declaration.of("admissionregistration.k8s.io", "mutatingwebhookconfigurations")
                    .prefixInUpdates()
                    .anyFinalizer()
                    .generation(Generation.EXACT_BODY)
                    .conditionalUpdate()
                    .strategy(_ -> new MutatingWebhookConfigurations());

    private MutatingWebhookConfigurations() {}

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return WebhookRules.nameWarnings(object);
    }

    @Override
    public void validate(Field object) {
        WebhookRules.create(object);
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        WebhookRules.update(object, old);
    }
}

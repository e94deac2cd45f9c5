package io.jarnetes.apiserver.server.registry.apiregistration;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import java.util.List;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * APIServices: those that this server serves itself are available as soon as they are created, as
 * in upstream's kube-aggregator.
 */
public final class ApiServices implements Strategy {

    public static final Declaration KIND =
            Declaration.of("apiregistration.k8s.io", "apiservices")
                    .names(NameRule.PATH_SEGMENT)
                    .anyFinalizer()
                    .conditionalUpdate()
                    .statusKeeps("metadata")
                    .strategy(with -> new ApiServices(with.environment()::now));

    private final Supplier<String> now;

    /**
     * @param now returns the current time in the form of {@code metav1.Time}
     */
    private ApiServices(Supplier<String> now) {
        this.now = now;
    }

    @Override
    public void validate(Field whole) {
        ObjectNode service = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        ApiServiceRules.validate(service, errors);
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode object) {
        if (object.path("spec").path("service").isObject()) {
            return;
        }
        object.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("lastTransitionTime", now.get())
                .put("message", "Local APIServices are always available")
                .put("reason", "Local")
                .put("status", "True")
                .put("type", "Available");
    }

    @Override
    public void validateStatusUpdate(Field whole, ObjectNode old) {
        ObjectNode service = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        for (Field condition : Field.of(service, errors).at("status").at("conditions").items()) {
            condition.at("status").is(List.of("True", "False", "Unknown"));
        }
    }
}

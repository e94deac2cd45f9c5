package io.jarnetes.apiserver.server.registry.networking;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.DomainPaths;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** IngressClasses: a controller and its parameters. */
public final class IngressClasses implements Strategy {

    public static final Declaration KIND =
            Declaration.of("networking.k8s.io", "ingressclasses")
                    .prefixInUpdates()
                    .generation(Generation.SPEC)
                    .strategy(_ -> new IngressClasses());

    private static final int MAX_CONTROLLER = 250;

    private IngressClasses() {}

    @Override
    public void validate(Field object) {
        Field controller = object.at("spec").at("controller");
        if (controller.text().length() > MAX_CONTROLLER) {
            controller.tooLong(MAX_CONTROLLER);
        }
        DomainPaths.validate(controller);
        object.at("spec").at("parameters").whenSet(IngressClasses::parameters);
    }

    private static void parameters(Field parameters) {
        Ingresses.reference(parameters);
        Field scope = parameters.at("scope");
        Field namespace = parameters.at("namespace");
        switch (scope.text()) {
            case "Namespace" -> {
                if (!namespace.set()) {
                    namespace.required("`parameters.scope` is set to 'Namespace'");
                } else {
                    namespace.follows(NameRules::dns1123Label);
                }
            }
            case "Cluster" -> namespace.forbiddenIfSet("`parameters.scope` is set to 'Cluster'");
            default -> scope.requiredOneOf(List.of("Cluster", "Namespace"));
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        object.at("spec").at("controller").unchanged(old.path("spec").path("controller"));
        validate(object);
    }
}

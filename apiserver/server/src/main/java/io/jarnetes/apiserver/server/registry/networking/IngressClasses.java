package io.jarnetes.apiserver.server.registry.networking;

import io.jarnetes.apiserver.server.errors.FieldError;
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
            controller.errors().add(FieldError.tooLong(controller.path(), MAX_CONTROLLER));
        }
        prefixedPath(controller);
        Field parameters = object.at("spec").at("parameters");
        if (parameters.set()) {
            parameters(parameters);
        }
    }

    /** {@code example.com/some/path}. */
    private static void prefixedPath(Field path) {
        DomainPaths.check(path.path(), path.text()).forEach(path.errors()::add);
    }

    private static void parameters(Field parameters) {
        if (parameters.at("apiGroup").set()) {
            parameters.at("apiGroup").follows(NameRules::dns1123Subdomain);
        }
        parameters.at("kind").needed(text -> NameRules.pathSegment(text, false));
        parameters.at("name").needed(text -> NameRules.pathSegment(text, false));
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
            case "Cluster" -> {
                if (namespace.set()) {
                    namespace.forbidden("`parameters.scope` is set to 'Cluster'");
                }
            }
            default -> scope.givenOneOf(List.of("Cluster", "Namespace"));
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        object.at("spec").at("controller").unchanged(old.path("spec").path("controller"));
        validate(object);
    }
}

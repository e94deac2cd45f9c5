package io.jarnetes.apiserver.server.registry.rules;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.DomainPaths;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Ingress classes, and the addresses and ranges of Services. */
final class ClusterKinds {

    private static final int MAX_CONTROLLER = 250;

    private ClusterKinds() {}

    static void ingressClass(Field object) {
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

    static void ingressClassUpdate(Field object, JsonNode old) {
        object.at("spec").at("controller").unchanged(old.path("spec").path("controller"));
        ingressClass(object);
    }

    static void ipAddress(Field object) {
        object.at("metadata").at("generateName").unlessEmpty(AddressRules::canonicalIp);
        object.at("metadata").at("name").follows(AddressRules::canonicalIp);
        Field parent = object.at("spec").at("parentRef");
        if (!parent.set()) {
            parent.required("");
            return;
        }
        if (!parent.at("group").empty()) {
            parent.at("group").follows(NameRules::dns1123Subdomain);
        }
        parent.at("resource").needed(text -> NameRules.pathSegment(text, false));
        parent.at("name").needed(text -> NameRules.pathSegment(text, false));
        parent.at("namespace").follows(text -> NameRules.pathSegment(text, false));
    }

    static void ipAddressUpdate(Field object, JsonNode old) {
        ipAddress(object);
        object.at("spec")
                .at("parentRef")
                .unchanged(old.path("spec").path("parentRef"), "networking.v1.ParentReference");
    }

    static void serviceRange(Field object) {
        Field ranges = object.at("spec").at("cidrs");
        if (ranges.empty()) {
            ranges.required("at least one CIDR required");
            return;
        }
        if (ranges.value().size() > 2) {
            ranges.errors()
                    .invalid(
                            ranges.path(),
                            InternalForm.of("ServiceCIDRSpec", object.at("spec").value()),
                            "may only hold up to 2 values");
            return;
        }
        ranges.items().forEach(range -> range.follows(AddressRules::canonicalCidr));
        if (ranges.value().size() == 2
                && ranges.items().stream().allMatch(each -> AddressRules.isCidr(each.text()))
                && ranges.items().getFirst().text().contains(":")
                        == ranges.items().getLast().text().contains(":")) {
            ranges.invalid(
                    "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and"
                            + " 2001:db8::/64");
        }
    }

    static void serviceRangeUpdate(Field object, JsonNode old) {
        Field ranges = object.at("spec").at("cidrs");
        JsonNode before = old.path("spec").path("cidrs");
        int size = ranges.value().size();
        boolean grows = before.size() == 1 && size == 2;
        if (size != before.size() && !grows) {
            ranges.invalid(Field.IMMUTABLE);
            return;
        }
        for (int i = 0; i < before.size(); i++) {
            ranges.items().get(i).unchanged(before.path(i));
        }
        if (grows) {
            serviceRange(object);
        }
    }
}

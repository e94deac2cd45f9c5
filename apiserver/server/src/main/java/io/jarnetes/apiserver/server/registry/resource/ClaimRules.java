package io.jarnetes.apiserver.server.registry.resource;

import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.MAX_ITEMS;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.list;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.part;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.set;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Requests for devices: ResourceClaims, their templates, and the DeviceClasses that they name. */
final class ClaimRules {

    private static final int MAX_ALTERNATIVES = 8;
    private static final String ONE_KIND =
            "exactly one of `exactly` or `firstAvailable` is required";

    private ClaimRules() {}

    static void claim(Field claim) {
        Field devices = claim.at("spec").at("devices");
        Set<String> names = requestNames(claim.value());
        set(devices.at("requests"), MAX_ITEMS, "name", ClaimRules::request);
        list(devices.at("constraints"), MAX_ITEMS, each -> constraint(each, names));
        list(devices.at("config"), MAX_ITEMS, each -> config(each, names));
    }

    /** {@code REQUEST} and {@code REQUEST/ALTERNATIVE} for all requests of a claim. */
    static Set<String> requestNames(JsonNode claim) {
        Set<String> names = new HashSet<>();
        for (JsonNode request : claim.at("/spec/devices/requests")) {
            String name = Trees.text(request, "name");
            names.add(name);
            request.path("firstAvailable")
                    .valueStream()
                    .limit(MAX_ITEMS)
                    .forEach(each -> names.add(name + "/" + Trees.text(each, "name")));
        }
        return names;
    }

    private static void request(Field request) {
        request.at("name").follows(NameRules::dns1123Label);
        Field exactly = request.at("exactly");
        Field alternatives = request.at("firstAvailable");
        if (exactly.set() && !alternatives.empty()) {
            request.invalid(null, ONE_KIND + ", but multiple fields are set");
        } else if (exactly.set()) {
            devices(exactly);
        } else if (alternatives.empty()) {
            request.required(ONE_KIND);
        } else {
            set(
                    alternatives,
                    MAX_ALTERNATIVES,
                    "name",
                    each -> {
                        each.at("name").follows(NameRules::dns1123Label);
                        devices(each);
                    });
        }
    }

    private static void devices(Field request) {
        request.at("deviceClassName").needed(NameRules::dns1123Subdomain);
        list(request.at("selectors"), MAX_ITEMS, DeviceSelectors::validate);
        Field mode = request.at("allocationMode");
        mode.alwaysOneOf(List.of("All", "ExactCount"));
        if (mode.text().equals("ExactCount")) {
            DeviceParts.positive(request.at("count"));
        } else if (mode.text().equals("All") && request.at("count").number() != 0) {
            request.at("count").invalid("must not be specified when allocationMode is 'All'");
        }
        request.at("tolerations").items().forEach(ClaimRules::toleration);
    }

    static void toleration(Field toleration) {
        toleration.at("key").unlessEmpty(NameRules::qualifiedName);
        Field operator = toleration.at("operator");
        Field value = toleration.at("value");
        operator.nonEmptyOneOf(List.of("Equal", "Exists"));
        if (operator.text().equals("Equal")) {
            value.follows(NameRules::labelValue);
        } else if (operator.text().equals("Exists") && !value.empty()) {
            value.invalid("must be empty for operator `Exists`");
        }
        toleration.at("effect").optionalOneOf(DeviceParts.EFFECTS);
    }

    private static void constraint(Field constraint, Set<String> names) {
        set(constraint.at("requests"), MAX_ITEMS, "", each -> reference(each, names));
        Field same = constraint.at("matchAttribute");
        Field attribute = same.set() ? same : constraint.at("distinctAttribute");
        if (!attribute.set()) {
            constraint.required(
                    "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, but multiple fields are set");
            return;
        }
        DeviceParts.qualifiedName(attribute);
        if (!attribute.text().contains("/")) {
            attribute.invalid(
                    "a fully qualified name must be a domain and a name separated by a slash");
        }
    }

    static void config(Field config, Set<String> names) {
        set(config.at("requests"), MAX_ITEMS, "", each -> reference(each, names));
        DeviceParts.config(config);
    }

    static void reference(Field name, Set<String> names) {
        String[] parts = name.text().split("/", 3);
        for (int i = 0; parts.length < 3 && i < parts.length; i++) {
            part(name, parts[i]).follows(NameRules::dns1123Label);
        }
        if (!names.contains(name.text())) {
            name.invalid(
                    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'");
        }
    }
}

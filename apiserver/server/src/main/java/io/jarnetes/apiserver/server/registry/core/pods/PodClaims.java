package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** A pod's ResourceClaims: in its spec, its containers and its status. */
final class PodClaims {

    private PodClaims() {}

    static void ofPod(Field claims, boolean mirror) {
        Set<String> names = new HashSet<>();
        for (Field claim : claims.items()) {
            if (mirror) {
                claim.called("[]").forbidden("static pods do not support resource claims");
                continue;
            }
            Field name = claim.at("name");
            if (name.empty() || names.add(name.text())) {
                name.needed(NameRules::dns1123Label);
            } else {
                name.duplicate();
            }
            Field direct = claim.at("resourceClaimName");
            Field template = claim.at("resourceClaimTemplateName");
            if (direct.set() == template.set()) {
                claim.invalidAs(
                        "PodResourceClaim",
                        direct.set()
                                ? "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified"
                                : "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`");
            }
            direct.ifSet(NameRules::dns1123Subdomain);
            template.ifSet(NameRules::dns1123Subdomain);
        }
    }

    /** A container uses either a whole claim or some of its requests, and each only once. */
    static void ofContainer(Field claims, JsonNode spec) {
        Set<String> used = new HashSet<>();
        Set<String> touched = new HashSet<>();
        for (Field claim : claims.items()) {
            String name = claim.at("name").text();
            if (name.isEmpty()) {
                claim.required("");
                continue;
            }
            boolean again = !touched.add(name);
            if (used.contains(name) || (again && claim.at("request").empty())) {
                claim.duplicate(name);
            } else {
                claim.at("request").unlessEmpty(NameRules::dns1123Label);
                if (!used.add(key(claim.value()))) {
                    claim.duplicate(key(claim.value()));
                }
            }
            declared(claim, name, spec.path("resourceClaims"));
        }
    }

    /** {@code NAME} or {@code NAME/REQUEST}. */
    static String key(JsonNode claim) {
        String request = Trees.text(claim, "request");
        return Trees.text(claim, "name") + (request.isEmpty() ? "" : "/" + request);
    }

    private static void declared(Field claim, String name, JsonNode all) {
        if (PodLists.named(all, name).isMissingNode()) {
            Set<String> names = new TreeSet<>(Trees.all(all, each -> Trees.text(each, "name")));
            names.remove("");
            String which = names.isEmpty() ? " which is empty" : ": " + String.join(", ", names);
            String detail = "must be one of the names in pod.spec.resourceClaims" + which;
            claim.errors().add(FieldError.notFound(claim.path(), name).with(detail));
        }
    }

    /** A node may read the claims that the status of its pods names. */
    static void ofStatus(Field status, JsonNode spec) {
        Set<String> names = new HashSet<>();
        for (Field claim : status.at("resourceClaimStatuses").items()) {
            Field name = claim.at("name");
            if (PodLists.named(spec.path("resourceClaims"), name.text()).isMissingNode()) {
                name.invalid("must match the name of an entry in `spec.resourceClaims`");
            }
            name.unique(names);
            claim.at("resourceClaimName").ifSet(NameRules::dns1123Subdomain);
        }
        Field extended = status.at("extendedResourceClaimStatus");
        if (extended.set()) {
            mappings(extended, spec);
            extended.at("resourceClaimName").needed(NameRules::dns1123Subdomain);
        }
    }

    private static void mappings(Field extended, JsonNode spec) {
        Field mappings = extended.at("requestMappings");
        if (mappings.empty()) {
            mappings.required("at least one request mapping is required");
        }
        Set<JsonNode> seen = new HashSet<>();
        for (Field mapping : mappings.items()) {
            requested(mapping.at("containerName"), mapping.at("resourceName"), spec);
            extended.holding(mapping.value()).at("requestName").follows(NameRules::dns1123Label);
            if (!seen.add(mapping.value())) {
                List.of("containerName", "resourceName", "requestName")
                        .forEach(field -> mapping.at(field).duplicate());
            }
        }
    }

    private static void requested(Field name, Field resource, JsonNode spec) {
        JsonNode container = PodLists.named(spec.path("containers"), name.text());
        if (container.isMissingNode()) {
            container = PodLists.named(spec.path("initContainers"), name.text());
        }
        if (container.isMissingNode()) {
            name.invalid(
                    "must match the name of an entry in spec.initContainers.name or spec.containers.name");
        } else if (!Trees.present(container, "resources", "requests", resource.text())) {
            resource.invalid(
                    "must match the extended resource name of an entry in spec.initContainers.resources.requests or spec.containers.resources.requests");
        }
    }
}

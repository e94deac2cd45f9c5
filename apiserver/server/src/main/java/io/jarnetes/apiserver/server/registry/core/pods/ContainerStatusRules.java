package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The rules for the statuses of a pod's containers. */
final class ContainerStatusRules {

    private static final String EPHEMERAL = "ephemeralContainer";

    /** With "s" these are the lists of the spec, with "Statuses" those of the status. */
    private static final List<String> KINDS = List.of("container", "initContainer", EPHEMERAL);

    private static final int MAX_MESSAGE_BYTES = 1024;
    private static final long MAX_UID = (1L << 32) - 1;

    private ContainerStatusRules() {}

    /** A container that has terminated, and won't be restarted, stays terminated. */
    static void transitions(Field status, JsonNode old) {
        JsonNode spec = old.path("spec");
        for (String kind : KINDS) {
            Field now = status.at(kind + "Statuses");
            JsonNode before = old.path("status").path(kind + "Statuses");
            for (int i = 0; i < before.size(); i++) {
                JsonNode ended = before.path(i).path("state").path("terminated");
                String name = Trees.text(before.path(i), "name");
                // An unchanged list has no error: a stored error would excuse the next change.
                if (!ended.isObject() || !lives(now.value(), name) || before.equals(now.value())) {
                    continue;
                }
                JsonNode container = PodLists.named(spec.path(kind + "s"), name);
                if (kind.equals(EPHEMERAL)
                        || !RestartRules.mayRestart(
                                spec, container, ended.path("exitCode").asLong(0))) {
                    now.item(i)
                            .at("state")
                            .forbidden("may not be transitioned to non-terminated state");
                }
            }
        }
    }

    /** Nothing keeps a name from being listed twice. */
    private static boolean lives(JsonNode statuses, String name) {
        return statuses.valueStream()
                .anyMatch(each ->
                        Trees.text(each, "name").equals(name)
                                && !each.path("state").hasNonNull("terminated"));
    }

    static void validate(Field status, JsonNode spec) {
        for (String kind : KINDS) {
            for (Field each : status.at(kind + "Statuses").items()) {
                user(each.at("user").at("linux"), spec);
                Field resources = each.at("allocatedResourcesStatus");
                if (kind.equals(EPHEMERAL) && !resources.empty()) {
                    resources.forbidden("must not be specified in container status");
                    continue;
                }
                for (Field resource : resources.items()) {
                    requested(
                            resource.at("name"),
                            PodLists.named(spec.path(kind + "s"), each.at("name").text()),
                            status.at("extendedResourceClaimStatus").value());
                    health(resource.at("resources"));
                }
            }
        }
    }

    private static void user(Field user, JsonNode spec) {
        if (!user.set()) {
            return;
        }
        if (Trees.text(spec, "os", "name").equals("windows")) {
            user.forbidden("cannot be set for a windows pod");
            return;
        }
        user.at("uid").between(0, MAX_UID);
        SecurityRules.id(user.at("gid"));
        user.at("supplementalGroups").items().forEach(SecurityRules::id);
    }

    private static void requested(Field name, JsonNode container, JsonNode extended) {
        if (container.isMissingNode()) {
            return;
        }
        JsonNode resources = container.path("resources");
        if (!name.text().startsWith("claim:")) {
            if (!resources.path("requests").has(name.text())) {
                name.invalid("must match one of the container's resource requests");
            }
        } else if (resources
                        .path("claims")
                        .valueStream()
                        .noneMatch(claim -> name.text().equals("claim:" + PodClaims.key(claim)))
                && !isMapped(name.text(), container, extended)) {
            name.invalid(
                    "must match one of the container's resource claims as 'claim:<claimName>/<requestName>' when container.resources.claims[*].request is set or 'claim:<claimName>' when it is empty");
        }
    }

    /** Whether the name is that of a request which stands for an extended resource. */
    private static boolean isMapped(String name, JsonNode container, JsonNode extended) {
        String claim = "claim:" + Trees.text(extended, "resourceClaimName") + "/";
        for (JsonNode mapping : extended.path("requestMappings")) {
            Quantity amount =
                    Quantity.at(
                            container,
                            "resources",
                            "requests",
                            Trees.text(mapping, "resourceName"));
            if (name.equals(claim + Trees.text(mapping, "requestName"))
                    && mapping.path("containerName").equals(container.path("name"))
                    && amount.compareTo(Quantity.ZERO) != 0) {
                return true;
            }
        }
        return false;
    }

    private static void health(Field devices) {
        Set<String> ids = new HashSet<>();
        for (Field device : devices.items()) {
            device.at("health").alwaysOneOf(List.of("Healthy", "Unhealthy", "Unknown"));
            Field message = device.at("message");
            if (message.set() && message.empty()) {
                message.required("must be non-empty if specified");
            }
            message.maxBytes(MAX_MESSAGE_BYTES);
            device.at("resourceID").unique(ids);
        }
    }
}

package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.registry.WriteGuard;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * The status of a ResourceClaim has several writers. The scheduler's part needs the right for
 * {@code resourceclaims/binding}, and each driver's part that for {@code resourceclaims/driver}.
 */
public record ClaimStatusCheck(Authorizer authorizer) implements WriteGuard {

    private static final String STATUS = "resource.v1.ResourceClaimStatus";
    private static final String NODE_NAME = "authentication.kubernetes.io/node-name";

    @Override
    public void afterValidation(Write write) {
        FieldErrors errors = new FieldErrors();
        JsonNode status = write.object().path("status");
        JsonNode old = Trees.at(write.old(), "status");
        if (!Semantic.equalIn(STATUS, "allocation", status, old)
                || !Semantic.equalIn(STATUS, "reservedFor", status, old)) {
            String refusal = refusal(write, write.verb(), "binding", "", "");
            if (!refusal.isEmpty()) {
                errors.forbidden(
                        "status.allocation",
                        "changing status.allocation or status.reservedFor"
                                + needs("binding", write.verb())
                                + refusal);
            }
        }
        if (status.has("allocation")) {
            changedDrivers(status.path("devices"), old.path("devices"))
                    .forEach(driver -> driver(write, driver, errors));
        }
        write.refuse("ResourceClaim", errors);
    }

    private void driver(Write write, String driver, FieldErrors errors) {
        List<String> verbs = new ArrayList<>(List.of("arbitrary-node:" + write.verb()));
        if (runsOn(
                write.context().user(),
                write.object().at("/status/allocation/nodeSelector/nodeSelectorTerms"))) {
            verbs.addFirst("associated-node:" + write.verb());
        }
        List<String> refusals = new ArrayList<>();
        for (String verb : verbs) {
            refusals.add(refusal(write, verb, "driver", write.context().namespace(), driver));
            if (refusals.getLast().isEmpty()) {
                return;
            }
        }
        errors.forbidden(
                "status.devices",
                "changing status.devices"
                        + needs("driver", "[" + String.join(" ", verbs) + "]")
                        + refusals.getFirst());
    }

    private static String needs(String subresource, String verb) {
        return " requires resource=\"resourceclaims/%s\", verb=\"%s\" permission: "
                .formatted(subresource, verb);
    }

    /** Empty if the user has the right. */
    private String refusal(
            Write write, String verb, String subresource, String namespace, String name) {
        Attributes attributes =
                Attributes.resource(
                        write.context().user(),
                        verb,
                        write.resource().group(),
                        "v1",
                        write.resource().resource(),
                        subresource,
                        namespace,
                        name);
        Decision decision = authorizer.authorize(attributes);
        return decision.allowed()
                ? ""
                : Forbidden.exception(attributes, decision.explanation()).status().message();
    }

    private static Set<String> changedDrivers(JsonNode devices, JsonNode old) {
        Set<String> drivers = new TreeSet<>();
        Stream.concat(notIn(devices, old), notIn(old, devices))
                .forEach(device -> drivers.add(Trees.text(device, "driver")));
        return drivers;
    }

    private static Stream<JsonNode> notIn(JsonNode devices, JsonNode others) {
        return devices.valueStream()
                .filter(device ->
                        others.valueStream()
                                .noneMatch(other ->
                                        Semantic.equal(
                                                "resource.v1.AllocatedDeviceStatus",
                                                device,
                                                other)));
    }

    /** Whether the user is the account of a pod on the only node that the terms select. */
    private static boolean runsOn(UserInfo user, JsonNode terms) {
        List<String> nodes = user.extra().getOrDefault(NODE_NAME, List.of());
        if (!user.name().startsWith("system:serviceaccount:") || nodes.size() != 1) {
            return false;
        }
        ArrayNode own = Trees.array();
        own.addObject()
                .putArray("matchFields")
                .addObject()
                .put("key", "metadata.name")
                .put("operator", "In")
                .putArray("values")
                .add(nodes.getFirst());
        return Semantic.equal("core.v1.NodeSelectorTerm", own, terms);
    }
}

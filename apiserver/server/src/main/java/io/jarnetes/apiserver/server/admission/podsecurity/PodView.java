package io.jarnetes.apiserver.server.admission.podsecurity;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** A pod, or the template of one, as the checks look at it. */
record PodView(JsonNode metadata, JsonNode spec) {

    private static final List<String> CONTAINERS =
            List.of("initContainers", "containers", "ephemeralContainers");

    List<JsonNode> containers() {
        List<JsonNode> all = new ArrayList<>();
        CONTAINERS.forEach(field -> spec.path(field).forEach(all::add));
        return all;
    }

    /** The names of the containers for which {@code bad} is true. */
    List<String> containers(Predicate<JsonNode> bad) {
        return containers().stream().filter(bad).map(each -> text(each, "name")).toList();
    }

    JsonNode security() {
        return spec.path("securityContext");
    }

    static JsonNode security(JsonNode container) {
        return container.path("securityContext");
    }

    static String text(JsonNode node, String field) {
        return node.path(field).asString("");
    }

    /** Whether a field is set to this value. */
    static boolean is(JsonNode node, String field, boolean value) {
        JsonNode flag = node.path(field);
        return flag.isBoolean() && flag.booleanValue() == value;
    }

    boolean windows() {
        return text(spec.path("os"), "name").equals("windows");
    }

    /** Root in a user namespace has no rights outside of it. */
    boolean inUserNamespace() {
        return is(spec, "hostUsers", false);
    }
}

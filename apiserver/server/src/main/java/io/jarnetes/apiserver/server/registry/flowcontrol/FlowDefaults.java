package io.jarnetes.apiserver.server.registry.flowcontrol;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Set;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The priority levels and flow schemas that every cluster starts with ({@code flowcontrol.json}).
 */
public final class FlowDefaults {

    /**
     * The objects of both kinds whose specs are fixed, so that administrators always get through.
     */
    public static final Set<String> MANDATORY = Set.of("exempt", "catch-all");

    /** Reads numbers as stored objects have them, so that specs can be compared. */
    private static final JsonMapper MAPPER =
            JsonMapper.builder().enable(DeserializationFeature.USE_LONG_FOR_INTS).build();

    private static final JsonNode SPECS = read();

    private FlowDefaults() {}

    /** A copy of the specs, by resource and name. */
    public static JsonNode specs() {
        return SPECS.deepCopy();
    }

    /**
     * Refuses any other spec for a mandatory object; only the shares of {@code exempt} are free.
     */
    static void validate(String resource, String type, Field object) {
        String name = Trees.name(object.value());
        if (!MANDATORY.contains(name)) {
            return;
        }
        Field spec = object.at("spec");
        ObjectNode fixed = (ObjectNode) SPECS.path(resource).path(name).deepCopy();
        boolean shares = fixed.has("exempt");
        if (shares) {
            fixed.set("exempt", spec.value().path("exempt"));
        }
        if (!Semantic.equal("flowcontrol.v1." + type, spec.value(), fixed)) {
            spec.invalidAs(
                    type,
                    "spec of '"
                            + name
                            + (shares ? "' except the 'spec.exempt' field" : "'")
                            + " must equal the fixed value");
        }
    }

    private static JsonNode read() {
        try (InputStream in = FlowDefaults.class.getResourceAsStream("flowcontrol.json")) {
            return MAPPER.readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.jarnetes.tests.kubernetes.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.ServedClient;
import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request that writes a manifest with mistakes.
 *
 * @param subresource empty for the object itself
 */
record Write(
        Verb verb,
        String subresource,
        String manager,
        Set<Option> options,
        Manifest manifest,
        List<Mistake> mistakes) {

    private static final TreeCodec CODEC = TreeCodec.of(Schema.builtIn());

    enum Verb {
        CREATE("POST", "json"),
        /** Makes the mistakes in the stored object, as an editor does. */
        UPDATE("PUT", "json"),
        /** Sends the manifest with the stored object's resourceVersion. */
        REPLACE("PUT", "json"),
        MERGE_PATCH("PATCH", "merge-patch+json"),
        STRATEGIC_PATCH("PATCH", "strategic-merge-patch+json"),
        JSON_PATCH("PATCH", "json-patch+json"),
        APPLY("PATCH", "apply-patch+yaml"),
        /** Applies only the fields with the mistakes, as a second manager would. */
        APPLY_PART("PATCH", "apply-patch+yaml");

        private final String method;
        private final String type;

        Verb(String method, String type) {
            this.method = method;
            this.type = type;
        }
    }

    /** A verb ignores those that it doesn't have. */
    enum Option {
        DRY_RUN,
        FORCE,
        /** A body with a value of the wrong type has no such form, and is sent as JSON. */
        PROTOBUF
    }

    Write with(Manifest other, List<Mistake> others) {
        return new Write(verb, subresource, manager, options, other, others);
    }

    boolean isDry() {
        return options.contains(Option.DRY_RUN);
    }

    String objectPath() {
        return manifest.path() + "/" + Trees.name(manifest.object());
    }

    /**
     * @param names replaces the placeholders in a text
     */
    Reply send(ServedClient client, UnaryOperator<String> names)
            throws IOException, InterruptedException {
        JsonNode stored = MissingNode.getInstance();
        if (verb.method.equals("PUT")) {
            Reply reply =
                    client.call(
                            "GET",
                            names.apply(objectPath()),
                            ServerPair.admin("application/json"),
                            "");
            assertThat(reply.status()).as(reply.body()).isIn(200, 404);
            stored = reply.status() == 200 ? reply.json() : stored;
        }
        String json = names.apply(body(stored).toString());
        byte[] binary = options.contains(Option.PROTOBUF) ? protobuf(json) : new byte[0];
        String type = binary.length > 0 ? "vnd.kubernetes.protobuf" : verb.type;
        return client.call(
                verb.method,
                names.apply(target()),
                ServerPair.admin("application/" + type),
                binary.length > 0 ? binary : json.getBytes(UTF_8));
    }

    private byte[] protobuf(String json) {
        GroupVersionKind kind = GroupVersionKind.of(manifest.object());
        if (verb.method.equals("PATCH") || !CODEC.hasProtobuf(kind)) {
            return new byte[0];
        }
        try {
            ObjectNode tree = (ObjectNode) JsonMapper.shared().readTree(json);
            // Only checks the types. Its result has derived fields, which the servers must add.
            CODEC.decode(tree, kind);
            return CODEC.encodeCanonical(
                    tree.put("apiVersion", kind.apiVersion()).put("kind", kind.kind()),
                    MediaType.PROTOBUF);
        } catch (DecodeException e) {
            return new byte[0];
        }
    }

    private String target() {
        boolean applies = verb == Verb.APPLY || verb == Verb.APPLY_PART;
        return (verb == Verb.CREATE ? manifest.path() : objectPath())
                + (subresource.isEmpty() ? "" : "/" + subresource)
                + ("?fieldManager=" + manager)
                + (applies && options.contains(Option.FORCE) ? "&force=true" : "")
                + (isDry() ? "&dryRun=All" : "");
    }

    private JsonNode body(JsonNode stored) {
        ObjectNode start =
                verb == Verb.UPDATE && stored instanceof ObjectNode object
                        ? object
                        : manifest.object().deepCopy();
        if (verb == Verb.REPLACE && stored.isObject()) {
            start.withObjectProperty("metadata")
                    .set("resourceVersion", stored.at("/metadata/resourceVersion"));
        }
        mistakes.forEach(mistake -> mistake.make(start));
        return switch (verb) {
            case CREATE, UPDATE, REPLACE, APPLY -> start;
            case MERGE_PATCH, STRATEGIC_PATCH -> changes(manifest.object(), start);
            case JSON_PATCH ->
                    Trees.array().addAll(mistakes.stream().map(Mistake::operation).toList());
            case APPLY_PART -> {
                ObjectNode part = manifest.identity().setAll(changes(manifest.object(), start));
                if (part.get("metadata") instanceof ObjectNode metadata) {
                    metadata.putIfAbsent("name", part.stringNode(Trees.name(manifest.object())));
                }
                yield part;
            }
        };
    }

    /** The merge patch from one object to the other. */
    private static ObjectNode changes(ObjectNode before, ObjectNode after) {
        ObjectNode patch = Trees.object();
        before.propertyNames().stream().filter(name -> !after.has(name)).forEach(patch::putNull);
        for (Map.Entry<String, JsonNode> each : after.properties()) {
            JsonNode old = before.path(each.getKey());
            if (!old.equals(each.getValue())) {
                patch.set(
                        each.getKey(),
                        old instanceof ObjectNode was
                                        && each.getValue() instanceof ObjectNode now
                                        && !now.isEmpty()
                                ? changes(was, now)
                                : each.getValue());
            }
        }
        return patch;
    }

    /** Such as {@code Pod update/status [/status/podIP removed]}. */
    String summary() {
        return "%s %s%s %s"
                .formatted(
                        manifest.kind(),
                        verb.name().toLowerCase(Locale.ROOT),
                        subresource.isEmpty() ? "" : "/" + subresource,
                        mistakes);
    }

    /** The request, for a person who wants to repeat it. */
    @Override
    public String toString() {
        String body =
                verb == Verb.UPDATE
                        ? "the stored object with " + mistakes
                        : body(MissingNode.getInstance()).toString();
        boolean binary = options.contains(Option.PROTOBUF) && !verb.method.equals("PATCH");
        return "%s %s (%s) %s"
                .formatted(verb.method, target(), binary ? "protobuf" : verb.type, body);
    }
}

package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.errors.ApiStatus;
import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.reviews.HookClients;
import io.jarnetes.apiserver.server.reviews.HookException;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The webhook that converts the objects of a definition.
 *
 * @param configuration {@code spec.conversion.webhook}
 */
record ConversionHook(JsonNode configuration, HookClients clients) {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final List<String> REVIEWS = List.of("v1", "v1beta1");
    private static final List<String> CHANGEABLE = List.of("labels", "annotations");

    /**
     * Converts all objects that have another version by a single call.
     *
     * @throws ApiException in upstream's words when the webhook can't be reached, or its response
     *     is invalid
     */
    List<ObjectNode> convert(List<ObjectNode> objects, GroupVersionKind to) {
        List<ObjectNode> sent = objects.stream().filter(each -> !isIn(each, to)).toList();
        if (sent.isEmpty()) {
            return objects;
        }
        GroupVersionKind from = GroupVersionKind.of(sent.getFirst());
        String about = "conversion webhook for " + from;
        List<JsonNode> converted;
        try {
            converted = ask(sent, to);
        } catch (HookException e) {
            throw failure(about + " failed: " + e.getMessage());
        }
        if (converted.size() != sent.size()) {
            throw failure(
                    about + " returned " + converted.size() + " objects, expected " + sent.size());
        }
        List<ObjectNode> result = new ArrayList<>();
        int next = 0;
        for (ObjectNode each : objects) {
            if (isIn(each, to)) {
                result.add(each);
            } else {
                result.add(checked(each, converted.get(next++), to, about));
            }
        }
        return result;
    }

    private static boolean isIn(ObjectNode object, GroupVersionKind to) {
        return Trees.text(object, "apiVersion").equals(to.apiVersion());
    }

    private List<JsonNode> ask(List<ObjectNode> objects, GroupVersionKind to) throws HookException {
        String version =
                Trees.texts(configuration, "conversionReviewVersions").stream()
                        .filter(REVIEWS::contains)
                        .findFirst()
                        .orElseThrow(
                                () -> new HookException("no supported conversion review versions"));
        GroupVersionKind kind =
                new GroupVersionKind("apiextensions.k8s.io", version, "ConversionReview");
        String uid = UUID.randomUUID().toString();
        ObjectNode review =
                Trees.object().put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
        ObjectNode request =
                review.putObject("request")
                        .put("uid", uid)
                        .put("desiredAPIVersion", to.apiVersion());
        ArrayNode list = request.putArray("objects");
        for (ObjectNode each : objects) {
            ObjectNode copy = each.deepCopy();
            Meta.of(copy).remove("resourceVersion");
            list.add(copy);
        }
        ObjectNode answer =
                clients.of(configuration.path("clientConfig"))
                        .ask(kind, review.toString().getBytes(StandardCharsets.UTF_8), PATIENCE);
        if (!(answer.get("response") instanceof ObjectNode response)) {
            throw new HookException("no response provided");
        }
        String found = Trees.text(response, "uid");
        if (version.equals("v1") && !found.equals(uid)) {
            throw new HookException(
                    "expected response.uid=" + GoQuote.of(uid) + ", got " + GoQuote.of(found));
        }
        String status = Trees.text(response, "result", "status");
        if (!status.equals("Success")) {
            String message = Trees.text(response, "result", "message");
            throw new HookException(
                    message.isEmpty()
                            ? "response.result.status was '" + status + "', not 'Success'"
                            : message);
        }
        return Trees.items(response, "convertedObjects");
    }

    /**
     * The converted object with the original's metadata, of which the webhook may change only
     * labels and annotations.
     */
    private static ObjectNode checked(
            ObjectNode original, JsonNode answer, GroupVersionKind to, String about) {
        ObjectNode converted = (ObjectNode) answer;
        GroupVersionKind found = GroupVersionKind.of(converted);
        if (!found.groupVersion().equals(to.groupVersion())) {
            throw failure(
                    about
                            + " returned invalid object at index 0: invalid groupVersion (expected "
                            + to.groupVersion()
                            + ", received "
                            + found.groupVersion()
                            + ")");
        }
        if (!found.kind().equals(to.kind())) {
            throw failure(
                    about
                            + " returned invalid object at index 0: invalid kind (expected "
                            + to.kind()
                            + ", received "
                            + found.kind()
                            + ")");
        }
        for (String field : List.of("name", "namespace", "uid")) {
            String before = Trees.text(original, "metadata", field);
            String after = Trees.text(converted, "metadata", field);
            if (!before.equals(after)) {
                throw failure(
                        about
                                + " returned invalid object: must have the same "
                                + (field.equals("uid") ? "UID" : field)
                                + ": "
                                + before
                                + " != "
                                + after);
            }
        }
        if (!(converted.get("metadata") instanceof ObjectNode given)) {
            throw failure(
                    about + " returned invalid metadata: missing metadata in converted object");
        }
        ObjectNode metadata = Meta.of(original).deepCopy();
        for (String field : CHANGEABLE) {
            JsonNode value = given.get(field);
            if (value == null || value.isNull()) {
                metadata.remove(field);
            } else {
                metadata.set(field, value);
            }
        }
        FieldErrors errors = new FieldErrors();
        MetaValidation.labels(Trees.map(metadata.path("labels")), "metadata.labels", errors);
        if (!errors.isEmpty()) {
            throw failure(
                    about
                            + " returned invalid metadata: "
                            + errors.all().stream()
                                    .map(FieldError::toString)
                                    .collect(Collectors.joining(", ")));
        }
        converted.set("metadata", metadata);
        return converted;
    }

    /** Upstream reports these errors without a reason. */
    private static ApiException failure(String message) {
        return new ApiException(new ApiStatus(500, "", message, null));
    }
}

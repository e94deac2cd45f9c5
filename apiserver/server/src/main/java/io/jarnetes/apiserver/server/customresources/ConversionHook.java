package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.reviews.HookClient;
import io.jarnetes.apiserver.server.reviews.HookClients;
import io.jarnetes.apiserver.server.reviews.HookException;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.Excerpt;
import io.jarnetes.text.GoQuote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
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
            String text = about + " failed: " + e.getMessage();
            if (e.whySimulated().isPresent()) {
                RequestListener.current().simulated("the conversion webhook for " + from.kind());
                text += ". Use the CRD's storage version, or real workers";
            }
            throw ApiException.unclassified(text);
        }
        if (converted.size() != sent.size()) {
            throw ApiException.unclassified(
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
                        .ask(kind, GoJson.compact(review), PATIENCE);
        if (version.equals("v1")) {
            HookClient.requireKind(answer, kind);
        }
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

    private static ObjectNode checked(
            ObjectNode original, JsonNode answer, GroupVersionKind to, String about) {
        if (!(answer instanceof ObjectNode object) || Trees.text(object, "kind").isEmpty()) {
            throw ApiException.unclassified(
                    "Object 'Kind' is missing in '" + Excerpt.of(answer.toString()) + "'");
        }
        ConvertedObject converted = new ConvertedObject(original, object);
        refuse(about + " returned invalid object at index 0: ", converted.wrongType(to));
        refuse(about + " returned invalid object: ", converted.wrongIdentity());
        refuse(about + " returned invalid metadata: ", converted.wrongMetadata());
        return converted.restored();
    }

    private static void refuse(String sentence, String why) {
        if (!why.isEmpty()) {
            throw ApiException.unclassified(sentence + Excerpt.of(why));
        }
    }
}

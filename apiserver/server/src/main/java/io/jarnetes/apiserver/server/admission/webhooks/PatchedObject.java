package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.json.patch.JsonPatch;
import io.jarnetes.apiserver.json.patch.PatchException;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.server.reviews.HookException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.Excerpt;
import io.jarnetes.text.GoQuote;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies the patch of a mutating webhook's response. */
record PatchedObject(TreeCodec codec, Defaulting defaulting) {

    /**
     * The operations of a response's patch; empty without a patch.
     *
     * @throws HookException when it isn't a valid patch
     */
    static JsonNode operations(ObjectNode response) throws HookException {
        byte[] patch = Base64.getDecoder().decode(Trees.text(response, "patch"));
        if (patch.length == 0) {
            return Trees.array();
        }
        JsonNode operations;
        try {
            operations = RawTree.read(patch, MediaType.JSON).tree();
        } catch (DecodeException e) {
            throw undecodable(String.valueOf(e.getMessage()));
        }
        return operations;
    }

    private static HookException undecodable(String why) {
        return new HookException("received undecodable patch in webhook response: " + why);
    }

    /**
     * The object after a patch, with defaults for what is new.
     *
     * @param object isn't changed; null for a request without one
     * @throws HookException for an unknown type of patch
     * @throws ApiException when the patch doesn't fit the object
     */
    ObjectNode apply(
            Webhook webhook, @Nullable ObjectNode object, JsonNode operations, String patchType)
            throws HookException {
        if (object == null) {
            throw ApiException.internalError(
                    "admission webhook "
                            + GoQuote.of(webhook.name())
                            + " attempted to modify the object, which is not supported for this"
                            + " operation");
        }
        if (!patchType.equals("JSONPatch")) {
            throw new HookException("unsupported patch type " + GoQuote.of(patchType));
        }
        GroupVersionKind kind = GroupVersionKind.of(object);
        try {
            JsonNode patched = JsonPatch.apply(codec.canonical(object), operations);
            if (!(patched instanceof ObjectNode tree)) {
                throw ApiException.internalError(
                        "couldn't get version/kind; json parse error: the patch doesn't result in"
                                + " an object");
            }
            ObjectNode result = codec.decode(tree, kind).object();
            GroupVersionKind found = GroupVersionKind.of(result);
            if (!found.equals(kind)) {
                throw otherKind(found, kind);
            }
            defaulting.apply(result);
            return result;
        } catch (PatchException e) {
            if (e.kind() == PatchException.Kind.BAD_REQUEST) {
                throw undecodable(String.valueOf(e.getMessage()));
            }
            throw ApiException.internalError(Excerpt.of(String.valueOf(e.getMessage())));
        } catch (DecodeException e) {
            throw ApiException.internalError(Excerpt.of(String.valueOf(e.getMessage())));
        }
    }

    /** Upstream detects this error late and reports it without a reason. */
    private static ApiException otherKind(GroupVersionKind found, GroupVersionKind wanted) {
        String group = wanted.group().isEmpty() ? "core" : wanted.group().split("\\.")[0];
        return new ApiException(
                new ApiStatus(
                        500,
                        "",
                        "converting (%s.%s) to (%s.%s): unknown conversion"
                                .formatted(
                                        Excerpt.of(found.version()),
                                        Excerpt.of(found.kind()),
                                        group,
                                        wanted.kind()),
                        null));
    }
}

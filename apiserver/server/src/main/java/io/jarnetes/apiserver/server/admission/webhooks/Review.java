package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.matching.VersionedRequest;
import io.jarnetes.apiserver.server.reviews.HookClient;
import io.jarnetes.apiserver.server.reviews.HookException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * An AdmissionReview: the request that is sent, and the checks of its response.
 *
 * @param uid which the response has to repeat
 */
record Review(GroupVersionKind kind, String uid, byte[] body) {

    private static final String GROUP = "admission.k8s.io";
    private static final List<String> VERSIONS = List.of("v1", "v1beta1");

    /**
     * Writes a review in the best version that the webhook understands.
     *
     * @throws HookException when it understands none
     */
    static Review of(VersionedRequest request, List<String> versions, String uid, TreeCodec codec)
            throws HookException {
        String version =
                versions.stream()
                        .filter(VERSIONS::contains)
                        .findFirst()
                        .orElseThrow(() ->
                                new HookException(
                                        "webhook does not accept known AdmissionReview versions"
                                                + " (v1, v1beta1)"));
        GroupVersionKind kind = new GroupVersionKind(GROUP, version, "AdmissionReview");
        ObjectNode fields = Trees.object().put("uid", uid);
        fields.setAll(request.admissionRequest());
        boolean dryRun = Trees.flag(fields, "dryRun");
        fields.remove("dryRun");
        String options = fields.path("options").toString();
        fields.remove("options");
        String head = fields.toString();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        write(
                body,
                "{\"kind\":\"AdmissionReview\",\"apiVersion\":\""
                        + kind.apiVersion()
                        + "\",\"request\":"
                        + head.substring(0, head.length() - 1)
                        + ",\"object\":");
        ObjectNode object = request.object();
        if (object != null && request.attributes().operation() == Operation.CONNECT) {
            write(body, object.toString());
        } else {
            write(body, object, codec);
        }
        write(body, ",\"oldObject\":");
        write(body, request.oldObject(), codec);
        write(body, ",\"dryRun\":" + dryRun + ",\"options\":" + options + "}}\n");
        return new Review(kind, uid, body.toByteArray());
    }

    private static void write(ByteArrayOutputStream body, String text) {
        body.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void write(
            ByteArrayOutputStream body, @Nullable ObjectNode object, TreeCodec codec) {
        if (object == null) {
            write(body, "null");
            return;
        }
        byte[] json = codec.encode(object, MediaType.JSON);
        // Without the line feed at the end.
        body.write(json, 0, json[json.length - 1] == '\n' ? json.length - 1 : json.length);
    }

    /**
     * The response of the review that came back.
     *
     * @param mutating whether it may have a patch
     * @throws HookException when it isn't a review, or one for another request; for v1beta1,
     *     upstream doesn't check as much
     */
    ObjectNode response(ObjectNode answer, boolean mutating) throws HookException {
        if (!(answer.get("response") instanceof ObjectNode response)) {
            throw new HookException("webhook response was absent");
        }
        if (!kind.version().equals("v1")) {
            if (!Trees.text(response, "patch").isEmpty()) {
                response.put("patchType", "JSONPatch");
            }
            return response;
        }
        if (!Trees.text(response, "uid").equals(uid)) {
            throw new HookException(
                    "expected response.uid="
                            + GoQuote.of(uid)
                            + ", got "
                            + GoQuote.of(Trees.text(response, "uid")));
        }
        HookClient.requireKind(answer, kind);
        boolean patch = !Trees.text(response, "patch").isEmpty();
        boolean type = response.hasNonNull("patchType");
        if (!mutating && (patch || type)) {
            throw new HookException(
                    "validating webhook may not return response."
                            + (patch ? "patch" : "patchType"));
        }
        if (patch != type) {
            throw new HookException(
                    patch
                            ? "webhook returned response.patch but not response.patchType"
                            : "webhook returned response.patchType but not response.patch");
        }
        if (type && Trees.text(response, "patchType").isEmpty()) {
            throw new HookException("webhook returned invalid response.patchType of \"\"");
        }
        return response;
    }
}

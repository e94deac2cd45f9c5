package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.Decoded;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.UpdateFunction;
import io.jarnetes.apiserver.server.registry.Updated;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** create, update, patch. */
final class WriteVerbs {

    private static final Pattern UNMARSHAL =
            Pattern.compile("json: cannot unmarshal (\\w+) into Go .* of type (\\S+)");

    private final TreeCodec codec;
    private final BodyReader bodies;
    private final Patcher patcher;
    private final ApplyVerb applies;
    private final CreationCheck creations;
    private final AdmissionChain admission;

    WriteVerbs(
            TreeCodec codec,
            Patcher patcher,
            ApplyVerb applies,
            CreationCheck creations,
            AdmissionChain admission) {
        this.creations = creations;
        this.applies = applies;
        this.codec = codec;
        this.bodies = new BodyReader(codec);
        this.patcher = patcher;
        this.admission = admission;
    }

    void create(ResourceCall call) {
        RequestContext context = call.writeContext("CreateOptions", List.of());
        ObjectNode stored =
                WriteGuards.shrinking(
                        hook(call, context), call, hook -> created(call, context, hook));
        int code = stored.path("kind").asString("").equals("Status") ? code(stored) : 201;
        send(call, code, stored);
    }

    private ObjectNode created(ResourceCall call, RequestContext context, AdmissionHook hook) {
        ObjectNode object =
                bodies.read(
                        call.request(),
                        call.definition().gvk(),
                        context.fieldValidation(),
                        context.warnings());
        OwnerReferences.dropDoubles(object, false, context.warnings());
        return call.store()
                .create(context, call.info().name(), call.versions().toHub(object), hook);
    }

    private static int code(ObjectNode status) {
        return status.path("code").asInt(201);
    }

    void update(ResourceCall call) {
        RequestContext context = call.writeContext("UpdateOptions", List.of());
        ObjectNode object =
                bodies.read(
                        call.request(),
                        call.definition().gvk(),
                        context.fieldValidation(),
                        context.warnings());
        Identity.check(call, object);
        OwnerReferences.dropDoubles(object, false, context.warnings());
        ObjectNode hub = call.versions().toHub(object);
        UpdateFunction change = UpdateFunction.replacing(current -> hub.deepCopy());
        Updated updated =
                updated(call, context, change, creations.before(hook(call, context), call));
        send(call, updated.created() ? 201 : 200, updated.object());
    }

    void patch(ResourceCall call) {
        Patcher.Type type = patchType(call.request().headers().first("Content-Type"));
        RequestContext context = call.writeContext("PatchOptions", patchErrors(call, type));
        if (type == Patcher.Type.APPLY) {
            Updated applied =
                    applies.apply(call, context, new WriteGuards(hook(call, context), call, true));
            send(call, applied.created() ? 201 : 200, applied.object());
            return;
        }
        checkJson(call.request().body());
        Warnings warnings = call.answer().warnings();
        UpdateFunction change =
                current -> {
                    warnings.clear();
                    return patched(call, context, type, current);
                };
        Updated updated = updated(call, context, change, hook(call, context));
        send(call, updated.created() ? 201 : 200, updated.object());
    }

    /** Upstream refuses a malformed patch before it looks for the object. */
    private static void checkJson(byte[] patch) {
        try {
            RawTree.read(patch, MediaType.JSON);
        } catch (DecodeException e) {
            throw ApiException.badRequest("invalid JSON patch");
        }
    }

    private static Updated updated(
            ResourceCall call,
            RequestContext context,
            UpdateFunction change,
            AdmissionHook admission) {
        return WriteGuards.shrinking(
                admission,
                call,
                hook -> call.store().update(context, call.info().name(), change, false, hook));
    }

    private static List<FieldError> patchErrors(ResourceCall call, Patcher.Type type) {
        if (type != Patcher.Type.APPLY) {
            return call.query().has("force")
                    ? List.of(
                            FieldError.forbidden(
                                    "force", "may not be specified for non-apply patch"))
                    : List.of();
        }
        return call.query().text("fieldManager").isEmpty()
                ? List.of(FieldError.required("fieldManager", "is required for apply patch"))
                : List.of();
    }

    private ObjectNode patched(
            ResourceCall call,
            RequestContext context,
            Patcher.Type type,
            @Nullable ObjectNode current) {
        if (current == null) {
            throw ApiException.notFound(call.store().resource(), call.info().name());
        }
        GroupVersionKind kind = call.definition().gvk();
        ObjectNode before = codec.canonical(call.versions().toAsked(current));
        Patcher.Patched after =
                patcher.patch(type, call.request().body(), before, call.definition());
        try {
            Decoded decoded = codec.decode(after.object(), kind);
            List<String> strict = new ArrayList<>(after.strictErrors());
            strict.addAll(decoded.strictErrors());
            if (!strict.isEmpty()) {
                switch (context.fieldValidation()) {
                    case IGNORE -> {}
                    case WARN -> Warnings.strict(strict, context.warnings());
                    case STRICT ->
                            throw unfit(
                                    after, "strict decoding error: " + String.join(", ", strict));
                }
            }
            ObjectNode object = decoded.object();
            GroupVersionKind found = GroupVersionKind.of(object);
            if (!found.equals(kind)) {
                throw unfit(after, BodyReader.unconvertible(found, kind));
            }
            Identity.check(call, object);
            return call.versions().toHub(object);
        } catch (DecodeException e) {
            String message = String.valueOf(e.getMessage());
            throw unfit(
                    after, type == Patcher.Type.STRATEGIC ? restored(e.fromMapMessage()) : message);
        }
    }

    /**
     * Rewrites an error about a type for strategic patches: upstream fills its types from maps
     * there, not from JSON, so its messages differ.
     */
    private static String restored(String message) {
        Matcher parts = UNMARSHAL.matcher(message);
        if (!parts.matches()) {
            return message;
        }
        String given = parts.group(1).equals("object") ? "map" : parts.group(1);
        String from = given.equals("array") ? "slice" : given.equals("number") ? "int64" : given;
        String wanted = parts.group(2);
        if (wanted.startsWith("[]")) {
            return "cannot restore slice from " + from;
        }
        if (wanted.startsWith("map[")) {
            return "cannot restore map from " + from;
        }
        return wanted.contains(".")
                ? "cannot restore struct from: " + from
                : "unrecognized type: " + wanted;
    }

    /** The error for a patched object that doesn't fit its type. */
    private static ApiException unfit(Patcher.Patched patched, String why) {
        return ApiException.invalid(
                "", "", "", List.of(FieldError.invalid("patch", patched.shown().get(), why)));
    }

    private static Patcher.Type patchType(@Nullable String contentType) {
        String name = contentType == null ? "" : contentType.split(";", -1)[0].strip();
        for (Patcher.Type type : Patcher.Type.values()) {
            if (type.contentType().equals(name)) {
                return type;
            }
        }
        throw ApiException.mediaTypeOfRoute();
    }

    private AdmissionHook hook(ResourceCall call, RequestContext context) {
        return new AdmissionAdapter(
                admission,
                call.info(),
                context,
                call.definition().kind(),
                call.query().writeOptions(),
                false,
                call.response()::annotate);
    }

    private static void send(ResourceCall call, int code, ObjectNode object) {
        call.answer().send(code, call.encoder().contentType(), call.encoder().object(object));
    }
}

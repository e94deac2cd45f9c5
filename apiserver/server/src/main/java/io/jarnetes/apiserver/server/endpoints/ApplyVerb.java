package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Updated;
import io.jarnetes.apiserver.server.registry.managedfields.ServerSideApply;
import io.jarnetes.kubemodel.Trees;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * PATCH with {@code application/apply-patch+yaml}: server-side apply. Required fields are checked
 * in the merged object, not in the configuration, which may leave out everything that exists
 * already.
 */
final class ApplyVerb {

    private final TreeCodec codec;
    private final ServerSideApply merger;
    private final CreationCheck creations;
    private final InstantSource clock;

    ApplyVerb(
            TreeCodec codec, ServerSideApply merger, CreationCheck creations, InstantSource clock) {
        this.codec = codec;
        this.merger = merger;
        this.creations = creations;
        this.clock = clock;
    }

    Updated apply(ResourceCall call, RequestContext context, AdmissionHook admission) {
        boolean force = call.query().flag("force");
        // Without a manager, because the merge itself decides who owns which field.
        return call.store()
                .update(
                        context.managedBy(""),
                        call.info().name(),
                        current -> applied(call, context, current, force),
                        true,
                        creations.before(admission, call));
    }

    private ObjectNode applied(
            ResourceCall call,
            RequestContext context,
            @Nullable ObjectNode current,
            boolean force) {
        ApplyConfig config = ApplyConfig.read(call.request().body());
        GroupVersionKind kind = call.definition().gvk();
        check(config.object(), kind);
        // The copy is for ifUnchanged, because a conversion changes its argument.
        boolean builtInOfOtherVersion = !call.versions().same() && !call.definition().custom();
        ObjectNode stored = current != null && builtInOfOtherVersion ? current.deepCopy() : null;
        ObjectNode live =
                current == null ? blank(kind) : codec.canonical(call.versions().toAsked(current));
        ObjectNode merged = merged(call, context, config.object(), live, force);
        ObjectNode object = decoded(call, config.object(), merged);
        report(config, context);
        if (current == null) {
            String uid = Meta.uid(object);
            if (!uid.isEmpty()) {
                throw ApiException.conflict(
                        call.store().resource(),
                        call.info().name(),
                        "uid mismatch: the provided object specified uid "
                                + uid
                                + ", and no existing object was found");
            }
        }
        Identity.check(call, object);
        if (stored == null) {
            return call.versions().toHub(object);
        }
        return ServerSideApply.ifUnchanged(
                        stored, live, merged, config.object(), context.fieldManager())
                .orElseGet(() -> call.versions().toHub(object));
    }

    private static void check(ObjectNode config, GroupVersionKind expected) {
        GroupVersionKind kind = GroupVersionKind.of(config);
        if (!kind.equals(expected)) {
            throw ApiException.badRequest("invalid object type: " + kind);
        }
        if (config.path("metadata").path("managedFields").isArray()) {
            throw ApiException.badRequest("metadata.managedFields must be nil");
        }
    }

    private static void report(ApplyConfig config, RequestContext context) {
        String twice = config.strictError();
        if (twice == null) {
            return;
        }
        switch (context.fieldValidation()) {
            case IGNORE -> {}
            case WARN -> Warnings.strict(List.of(twice), context.warnings());
            case STRICT -> throw ApiException.badRequest("error strict decoding patch: " + twice);
        }
    }

    private ObjectNode merged(
            ResourceCall call,
            RequestContext context,
            ObjectNode config,
            ObjectNode live,
            boolean force) {
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        return merger.apply(
                live,
                blank(call.definition().gvk()),
                config,
                context.fieldManager(),
                call.info().subresource(),
                force,
                now);
    }

    private ObjectNode decoded(ResourceCall call, ObjectNode config, ObjectNode merged) {
        try {
            return merger.decode(merged);
        } catch (DecodeException e) {
            throw undecodable(call, config, e);
        }
    }

    /** For a built-in kind, upstream reports a malformed time or quantity with the status 500. */
    private static ApiException undecodable(
            ResourceCall call, ObjectNode config, DecodeException e) {
        GroupVersionKind kind = call.definition().gvk();
        if (call.definition().custom()) {
            return ApiException.badRequest(
                    "failed to create typed patch object (%s/%s; %s): %s"
                            .formatted(call.namespace(), call.info().name(), kind, e.getMessage()));
        }
        return ApiException.unclassified(
                "failed to convert new object (%s/%s; %s) to proper version: unable to convert unstructured object to %s: %s"
                        .formatted(
                                Meta.namespace(config),
                                Meta.name(config),
                                kind,
                                kind,
                                e.fromMapMessage()));
    }

    private ObjectNode blank(GroupVersionKind kind) {
        ObjectNode blank = Trees.object();
        blank.put("kind", kind.kind());
        blank.put("apiVersion", kind.apiVersion());
        return codec.canonical(blank);
    }
}

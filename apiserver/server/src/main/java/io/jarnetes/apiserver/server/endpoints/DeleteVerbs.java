package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.endpoints.encoding.Body;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.DeleteOptionsReader;
import io.jarnetes.apiserver.server.registry.Deletion;
import io.jarnetes.apiserver.server.registry.FieldValidation;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.storage.Listing;
import tools.jackson.databind.node.ObjectNode;

/** delete and deletecollection. */
final class DeleteVerbs {

    private final BodyReader bodies;
    private final AdmissionChain admission;
    private final UnsafeDeletion unsafe;

    DeleteVerbs(TreeCodec codec, AdmissionChain admission, UnsafeDeletion unsafe) {
        this.bodies = new BodyReader(codec);
        this.admission = admission;
        this.unsafe = unsafe;
    }

    void handle(Route route, ResourceCall call) {
        ObjectNode given = options(call);
        DeleteOptions options = DeleteOptionsReader.read(given);
        RequestContext context =
                call.context(!given.path("dryRun").isEmpty(), "", FieldValidation.IGNORE);
        if (given.path(DeleteOptionsReader.UNSAFE).asBoolean(false)) {
            unsafe.handle(route, call, context);
            return;
        }
        AdmissionHook admitting =
                new AdmissionAdapter(
                        admission,
                        call.info(),
                        context,
                        call.definition().kind(),
                        given,
                        true,
                        call.response()::annotate);
        AdmissionHook hook = new WriteGuards(admitting, call, true);
        if (route == Route.DELETE) {
            one(call, context, options, hook);
        } else {
            collection(call, context, options, hook);
        }
    }

    private static void one(
            ResourceCall call, RequestContext context, DeleteOptions options, AdmissionHook hook) {
        Deletion deletion = call.store().delete(context, call.info().name(), options, hook);
        boolean accepted =
                !deletion.immediate() && Boolean.FALSE.equals(options.orphanDependents());
        Body body = call.encoder().object(deletion.object());
        call.answer().send(accepted ? 202 : 200, call.encoder().contentType(), body);
    }

    private static void collection(
            ResourceCall call, RequestContext context, DeleteOptions options, AdmissionHook hook) {
        ListOptions which = call.query().listOptions();
        Listing listing = call.store().deleteCollection(context, options, which, hook);
        call.send(listing);
    }

    /** The options in the body, or those in the query if there is no body. */
    private ObjectNode options(ResourceCall call) {
        if (call.request().body().length == 0) {
            ObjectNode options = call.query().deleteOptions();
            options.put("kind", "DeleteOptions");
            options.put("apiVersion", "meta.k8s.io/v1");
            return options;
        }
        // Options come as meta.k8s.io/v1, as v1, or in the resource's own group.
        GroupVersionKind kind = new GroupVersionKind("meta.k8s.io", "v1", "DeleteOptions");
        return bodies.readOptions(call.request(), kind);
    }
}

package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.StatusDetails;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.registry.DeleteOptionsReader;
import io.jarnetes.apiserver.server.registry.RequestContext;
import java.util.List;

/**
 * Deletes an object that can't be read, as after the loss of its encryption key. A normal delete
 * fails for it, because the key may still turn up. This one needs an option and a verb of its own.
 */
record UnsafeDeletion(Authorizer authorizer) {

    private static final String VERB = "unsafe-delete-ignore-read-errors";

    void handle(Route route, ResourceCall call, RequestContext context) {
        if (route == Route.DELETE_COLLECTION) {
            String why =
                    "is not allowed with DELETECOLLECTION, try again after removing the option";
            throw ApiException.invalid(
                    "meta.k8s.io",
                    "DeleteOptions",
                    "",
                    List.of(FieldError.invalid(DeleteOptionsReader.UNSAFE, true, why)));
        }
        call.response().annotate("apiserver.k8s.io/unsafe-delete-ignore-read-error", "");
        authorize(call);
        call.stopIfCancelled();
        String name = call.info().name();
        call.store().deleteUnreadable(context, name);
        StatusDetails details =
                new StatusDetails(name, "", call.definition().kind(), "", List.of(), 0);
        ApiStatus success = new ApiStatus(200, "", "", details);
        call.answer()
                .send(200, call.encoder().contentType(), call.encoder().object(success.toTree()));
    }

    private void authorize(ResourceCall call) {
        Decision decision = authorizer.authorize(call.attributes(VERB));
        if (!decision.allowed()) {
            String why =
                    decision.failed()
                            ? "error while checking permission for \"%s\", %s"
                                    .formatted(VERB, decision.error())
                            : "not permitted to do \"%s\", reason: %s"
                                    .formatted(VERB, decision.reason());
            throw ApiException.forbidden(call.store().resource(), call.info().name(), why);
        }
    }
}

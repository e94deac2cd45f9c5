package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.authorization.Forbidden;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A PUT or an apply for an object that doesn't exist creates it, for which the user needs the
 * permission. It is checked when the object is valid, right before validating admission, as
 * upstream does.
 */
final class CreationCheck {

    private final Authorizer authorizer;

    CreationCheck(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    /** The same admission, but it checks the permission first. */
    AdmissionHook before(AdmissionHook admission, ResourceCall call) {
        return new AdmissionHook() {
            @Override
            public void mutate(ObjectNode object, @Nullable ObjectNode old) {
                admission.mutate(object, old);
            }

            @Override
            public void validate(@Nullable ObjectNode object, @Nullable ObjectNode old) {
                if (old == null) {
                    check(call);
                }
                admission.validate(object, old);
            }
        };
    }

    private void check(ResourceCall call) {
        Attributes asked = call.attributes("create");
        Decision decision = authorizer.authorize(asked);
        if (decision.failed()) {
            throw ApiException.internalError(decision.error());
        }
        if (!decision.allowed()) {
            throw Forbidden.exception(asked, decision.reason());
        }
    }
}

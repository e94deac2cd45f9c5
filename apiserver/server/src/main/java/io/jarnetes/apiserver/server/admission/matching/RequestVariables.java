package io.jarnetes.apiserver.server.admission.matching;

import io.jarnetes.apiserver.cel.functions.AuthorizerFunctions;
import io.jarnetes.apiserver.cel.functions.Permissions;
import io.jarnetes.apiserver.cel.program.Variables;
import io.jarnetes.apiserver.cel.values.JsonValues;
import io.jarnetes.apiserver.cel.values.LazyObject;
import io.jarnetes.apiserver.cel.values.Null;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The values of {@link RequestTypes}' variables for one request. For one thread. */
public final class RequestVariables implements Variables {

    private final VersionedRequest request;
    private final Authorizer authorizer;
    private final @Nullable ObjectNode namespace;
    private final @Nullable ObjectNode params;
    private @Nullable LazyObject variables;
    private @Nullable Object described;

    /**
     * @param namespace of the request's object; null for an object without one
     * @param params null for none
     */
    public RequestVariables(
            VersionedRequest request,
            Authorizer authorizer,
            @Nullable ObjectNode namespace,
            @Nullable ObjectNode params) {
        this.request = request;
        this.authorizer = authorizer;
        this.namespace = namespace;
        this.params = params;
    }

    /** Sets {@code variables}, whose values may use all others. */
    public void define(LazyObject defined) {
        this.variables = defined;
    }

    @Override
    public @Nullable Object get(String name) {
        return switch (name) {
            case RequestTypes.OBJECT -> JsonValues.of(request.object());
            case RequestTypes.OLD_OBJECT -> JsonValues.of(request.oldObject());
            case RequestTypes.REQUEST -> described();
            case RequestTypes.NAMESPACE -> JsonValues.of(namespace);
            case RequestTypes.PARAMS -> params == null ? Null.NULL : JsonValues.of(params);
            case RequestTypes.VARIABLES -> variables;
            case RequestTypes.AUTHORIZER -> AuthorizerFunctions.authorizer(permissions());
            case RequestTypes.REQUEST_RESOURCE -> requestResource(request.attributes());
            default -> null;
        };
    }

    private Object described() {
        Object known = described;
        if (known == null) {
            known = JsonValues.of(request.admissionRequest());
            described = known;
        }
        return known;
    }

    private Object requestResource(AdmissionAttributes attributes) {
        return AuthorizerFunctions.requestResource(
                permissions(),
                new Permissions.Resource(
                        attributes.group(),
                        attributes.resource(),
                        attributes.subresource(),
                        attributes.namespace(),
                        attributes.name(),
                        "",
                        ""));
    }

    private Permissions permissions() {
        return new UserPermissions(request.attributes().user(), authorizer);
    }
}

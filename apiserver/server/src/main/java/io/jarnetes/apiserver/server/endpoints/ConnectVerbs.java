package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.endpoints.connect.ConnectOptions;
import io.jarnetes.apiserver.server.endpoints.connect.Connections;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;

/** log, exec, attach, portforward and proxy. */
final class ConnectVerbs {

    private final Connections connections;
    private final AdmissionChain admission;
    private final Authorizer authorizer;

    ConnectVerbs(Connections connections, AdmissionChain admission, Authorizer authorizer) {
        this.connections = connections;
        this.admission = admission;
        this.authorizer = authorizer;
    }

    void handle(
            Route route,
            ResourceDefinition definition,
            ApiRequest request,
            ApiResponse response,
            Warnings warnings) {
        RequestInfo info = request.info();
        if (route != Route.LOG) {
            if (new Query(request.query()).dryRun()) {
                throw ApiException.badRequest("dryRun is not supported");
            }
            admit(
                    definition.subresource(info.subresource()).orElseThrow(),
                    request,
                    response,
                    warnings);
        }
        // The proxy of a node leads to its kubelet's /exec too.
        boolean runsCommands =
                route == Route.STREAM
                        || (info.resource().equals("nodes") && connections.isUpgrade(request));
        if (runsCommands && !info.verb().equals("create")) {
            requireCreate(request);
        }
        connections.serve(request, response);
    }

    /** A WebSocket begins with GET, but the right to read must not be enough to run commands. */
    private void requireCreate(ApiRequest request) {
        RequestInfo info = request.info();
        Decision decision =
                authorizer.authorize(info.attributes(request.user()).withVerb("create"));
        if (decision.failed()) {
            throw ApiException.unclassified(decision.error());
        }
        if (!decision.allowed()) {
            throw ApiException.forbidden(
                    new GroupResource(info.apiGroup(), info.resource()),
                    info.name(),
                    decision.reason());
        }
    }

    private void admit(
            Subresource sub, ApiRequest request, ApiResponse response, Warnings warnings) {
        RequestInfo info = request.info();
        AdmissionAttributes attributes =
                new AdmissionAttributes(
                        Operation.CONNECT,
                        info.apiGroup(),
                        info.apiVersion(),
                        sub.kind().kind(),
                        info.resource(),
                        info.subresource(),
                        info.namespace(),
                        info.name(),
                        ConnectOptions.read(sub.kind(), request),
                        null,
                        null,
                        false,
                        request.user(),
                        warnings,
                        response::annotate);
        admission.mutate(attributes);
        admission.validate(attributes);
    }
}

package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.endpoints.encoding.Encoder;
import io.jarnetes.apiserver.server.endpoints.encoding.Versions;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.registry.FieldValidation;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.storage.Listing;
import io.jarnetes.apiserver.server.storage.StoredObject;
import java.util.List;

/**
 * One request, with what was found out about it.
 *
 * @param definition the resource; its kind is the subresource's if that has its own
 * @param response for streamed data; whole bodies go to {@code answer}
 */
record ResourceCall(
        ApiRequest request,
        ResourceDefinition definition,
        Store store,
        Versions versions,
        Encoder encoder,
        BodyWriter answer,
        ApiResponse response) {

    /** A growing buffer, its copy, a tree and the event take this many times a body's size. */
    private static final int AUDIT_FACTOR = 10;

    RequestInfo info() {
        return request.info();
    }

    Query query() {
        return new Query(request.query());
    }

    /**
     * The namespace of the objects; empty for cluster-scoped ones, which include {@code
     * namespaces}.
     */
    String namespace() {
        return definition.namespaced() ? info().namespace() : "";
    }

    /** About how much memory audit takes for a response with these objects. */
    long auditBytes(List<StoredObject> objects) {
        return response.keepsBody()
                ? AUDIT_FACTOR * objects.stream().mapToLong(each -> each.json().length).sum()
                : 0;
    }

    /** Sends a list, as soon as there is memory to encode it. */
    void send(Listing listing) {
        stopIfCancelled();
        response.reserve(encoder.memoryFor(listing) + auditBytes(listing.items()));
        answer.send(200, encoder.contentType(), encoder.list(listing));
    }

    /**
     * @throws ApiException 504 if the client has left, or the request has timed out
     */
    void stopIfCancelled() {
        if (response.closed()) {
            throw ApiException.timeout(
                    "request did not complete within requested timeout - context canceled", 0);
        }
    }

    RequestContext readContext() {
        return context(false, "", FieldValidation.IGNORE);
    }

    /**
     * @param kind of the options, {@code CreateOptions} and the like, for error messages
     * @param errors found in options that only this kind of write has
     * @throws io.jarnetes.apiserver.formats.errors.ApiException 422 for invalid options
     */
    RequestContext writeContext(String kind, List<FieldError> errors) {
        Query query = query();
        query.checkWrite(kind, errors);
        return context(
                query.dryRun(),
                query.fieldManager(request.headers().first("User-Agent")),
                query.fieldValidation());
    }

    RequestContext context(boolean dryRun, String manager, FieldValidation validation) {
        return new RequestContext(
                request.user(),
                namespace(),
                dryRun,
                manager,
                definition.gvk(),
                validation,
                request.deadline(),
                answer.warnings());
    }

    /** This request with another verb, for a further permission that it needs. */
    Attributes attributes(String verb) {
        RequestInfo info = info();
        return new Attributes(
                request.user(),
                verb,
                info.namespace(),
                info.apiGroup(),
                info.apiVersion(),
                info.resource(),
                info.subresource(),
                info.name(),
                true,
                info.path(),
                "",
                "");
    }
}

package io.jarnetes.apiserver.server.endpoints.request;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import java.util.List;
import java.util.Set;

/**
 * What a path means (upstream's {@code RequestInfo}); empty strings for missing parts.
 *
 * @param isResourceRequest false for paths such as {@code /healthz}
 * @param path without the query
 * @param verb {@code get list watch create update patch delete deletecollection} or, for other
 *     paths, the HTTP method in lower case
 * @param parts the words after the version and the namespace, resource first
 * @param pathVerb the old {@code watch} or {@code proxy} right after the version
 * @param inNamespace whether {@code namespaces/NS/} comes before the resource. The path of a
 *     Namespace itself has a {@code namespace} without that
 * @param fieldSelector only if it limits what the request touches, and so may grant access
 * @param labelSelector likewise
 */
public record RequestInfo(
        boolean isResourceRequest,
        String path,
        String verb,
        String apiGroup,
        String apiVersion,
        String namespace,
        String resource,
        String subresource,
        String name,
        List<String> parts,
        String pathVerb,
        boolean inNamespace,
        String fieldSelector,
        String labelSelector) {

    private static final Set<String> LONG_SUBRESOURCES =
            Set.of("attach", "exec", "proxy", "log", "portforward");

    public RequestInfo {
        parts = List.copyOf(parts);
    }

    /** What has to be authorized. */
    public Attributes attributes(UserInfo user) {
        if (!isResourceRequest) {
            return Attributes.path(user, verb, path);
        }
        return new Attributes(
                user,
                verb,
                namespace,
                apiGroup,
                apiVersion,
                resource,
                subresource,
                name,
                true,
                path,
                fieldSelector,
                labelSelector);
    }

    /** Whether the request may last as long as the client wants. */
    public boolean longRunning() {
        return isResourceRequest
                && (verb.equals("watch")
                        || verb.equals("proxy")
                        || LONG_SUBRESOURCES.contains(subresource));
    }
}

package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.server.authentication.UserInfo;

/**
 * What someone wants to do. Absent parts are empty texts.
 *
 * @param verb {@code get}, {@code list}, ...; for non-resource paths the HTTP method in lower case
 * @param resource the plural
 * @param resourceRequest whether it is about a resource; otherwise only {@code path} counts
 * @param path the URL's path
 * @param fieldSelector of a list, watch or deletecollection, as the client sent it
 * @param labelSelector likewise
 */
public record Attributes(
        UserInfo user,
        String verb,
        String namespace,
        String apiGroup,
        String apiVersion,
        String resource,
        String subresource,
        String name,
        boolean resourceRequest,
        String path,
        String fieldSelector,
        String labelSelector) {

    /** A request about a resource. */
    public static Attributes resource(
            UserInfo user,
            String verb,
            String apiGroup,
            String apiVersion,
            String resource,
            String subresource,
            String namespace,
            String name) {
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
                "",
                "",
                "");
    }

    /** A request for a path that isn't a resource, such as {@code /metrics}. */
    public static Attributes path(UserInfo user, String verb, String path) {
        return new Attributes(user, verb, "", "", "", "", "", "", false, path, "", "");
    }

    /** The same with another verb. */
    public Attributes withVerb(String other) {
        return by(user, other);
    }

    /** The same with another user and verb. */
    public Attributes by(UserInfo somebody, String other) {
        return new Attributes(
                somebody,
                other,
                namespace,
                apiGroup,
                apiVersion,
                resource,
                subresource,
                name,
                resourceRequest,
                path,
                fieldSelector,
                labelSelector);
    }

    /** {@code get}, {@code list} or {@code watch}. */
    public boolean readOnly() {
        return verb.equals("get") || verb.equals("list") || verb.equals("watch");
    }

    /** {@code pods/status}, or {@code pods} without a subresource, as rules name them. */
    public String combinedResource() {
        return subresource.isEmpty() ? resource : resource + '/' + subresource;
    }
}

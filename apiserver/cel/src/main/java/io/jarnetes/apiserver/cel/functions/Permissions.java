package io.jarnetes.apiserver.cel.functions;

/**
 * What one user may do: all that {@link AuthorizerFunctions} needs of authorization. Expressions
 * compare two of them with {@code equals}.
 */
public interface Permissions {

    /** Objects that a check is about. Absent parts are empty strings. */
    record Resource(
            String group,
            String resource,
            String subresource,
            String namespace,
            String name,
            String fieldSelector,
            String labelSelector) {}

    /**
     * The result of a check.
     *
     * @param reason may be empty
     * @param error why an authorizer couldn't decide; empty if all could
     */
    record Result(boolean allowed, String reason, String error) {}

    Result check(String verb, Resource resource);

    /** Checks a path that isn't a resource, such as {@code /metrics}. */
    Result checkPath(String verb, String path);

    /** The permissions of a ServiceAccount, according to the same authorizer. */
    Permissions ofServiceAccount(String namespace, String name);
}

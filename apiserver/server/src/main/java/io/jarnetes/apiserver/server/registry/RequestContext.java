package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a store needs to know about a request.
 *
 * @param namespace empty for cluster-scoped resources and for all namespaces
 * @param dryRun whether nothing is stored
 * @param fieldManager the name for managedFields; empty if the object has its own
 * @param kind the kind and version that the client has sent; null for the server's own requests
 * @param deadline the time at which the client stops waiting
 * @param warnings receives texts for {@code Warning} headers
 */
public record RequestContext(
        UserInfo user,
        String namespace,
        boolean dryRun,
        String fieldManager,
        @Nullable GroupVersionKind kind,
        FieldValidation fieldValidation,
        Instant deadline,
        Consumer<String> warnings) {

    /** A request by the apiserver itself, with a deadline that is never reached. */
    public static RequestContext internal(String namespace) {
        return new RequestContext(
                UserInfo.loopback(),
                namespace,
                false,
                "kube-apiserver",
                null,
                FieldValidation.IGNORE,
                Instant.MAX,
                warning -> {});
    }

    public RequestContext inNamespace(String other) {
        return new RequestContext(
                user, other, dryRun, fieldManager, kind, fieldValidation, deadline, warnings);
    }

    /** The same request as a dry run. */
    public RequestContext dry() {
        return new RequestContext(
                user, namespace, true, fieldManager, kind, fieldValidation, deadline, warnings);
    }

    public RequestContext managedBy(String manager) {
        return new RequestContext(
                user, namespace, dryRun, manager, kind, fieldValidation, deadline, warnings);
    }
}

package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.tree.Meta;
import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Whether the Kubernetes project has approved a definition. Groups below {@code k8s.io} and {@code
 * kubernetes.io} belong to the project, and their definitions need an annotation with the approval.
 *
 * @param reason of the condition {@code KubernetesAPIApprovalPolicyConformant}
 */
public record ApiApproval(boolean approved, String reason, String message) {

    private static final String ANNOTATION = "api-approved.kubernetes.io";
    private static final String WANTED =
            "protected groups must have approval annotation \"" + ANNOTATION + '"';
    private static final String SEE = ", see https://github.com/kubernetes/enhancements/pull/1111";

    /** Null for groups that anybody may use. */
    public static @Nullable ApiApproval of(ObjectNode definition) {
        String group = "." + definition.path("spec").path("group").asString("");
        if (!group.endsWith(".k8s.io") && !group.endsWith(".kubernetes.io")) {
            return null;
        }
        String text = text(definition);
        if (text.isEmpty()) {
            return new ApiApproval(false, "MissingAnnotation", WANTED + SEE);
        }
        if (text.startsWith("unapproved")) {
            return new ApiApproval(false, "UnapprovedAnnotation", "not approved: \"" + text + '"');
        }
        return isUrl(text)
                ? new ApiApproval(true, "ApprovedAnnotation", "approved in " + text)
                : new ApiApproval(
                        false,
                        "InvalidAnnotation",
                        WANTED
                                + " with either a URL or a reason starting with \"unapproved\""
                                + SEE);
    }

    private static String text(ObjectNode definition) {
        return Meta.annotations(definition).getOrDefault(ANNOTATION, "");
    }

    private static boolean isUrl(String text) {
        try {
            URI uri = new URI(text);
            return uri.getScheme() != null && uri.getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Checks the approval. A definition that was stored without one may stay so. */
    static void validate(ObjectNode definition, @Nullable ObjectNode old, FieldErrors errors) {
        ApiApproval state = of(definition);
        if (state == null || old != null && text(old).equals(text(definition))) {
            return;
        }
        String field = "metadata.annotations[" + ANNOTATION + "]";
        if (state.reason.equals("MissingAnnotation")) {
            errors.required(field, state.message);
        } else if (state.reason.equals("InvalidAnnotation")) {
            errors.invalid(field, text(definition), state.message);
        }
    }
}

package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoUrl;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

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
    public static @Nullable ApiApproval of(JsonNode definition) {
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

    private static String text(JsonNode definition) {
        return Trees.text(definition, "metadata", "annotations", ANNOTATION);
    }

    private static boolean isUrl(String text) {
        try {
            GoUrl url = GoUrl.parseRequestUri(text);
            return !url.scheme().isEmpty() && !url.host().isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Checks the approval. A definition that was stored without one may stay so. */
    static void validate(Field definition, @Nullable JsonNode old) {
        ApiApproval state = of(definition.value());
        Field annotation = definition.at("metadata").at("annotations").key(ANNOTATION);
        if (state == null || old != null && text(old).equals(annotation.text())) {
            return;
        }
        if (state.reason.equals("MissingAnnotation")) {
            annotation.required(state.message);
        } else if (state.reason.equals("InvalidAnnotation")) {
            annotation.invalid(state.message);
        }
    }
}

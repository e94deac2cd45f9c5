package io.jarnetes.apiserver.formats.errors;

import io.jarnetes.kubemodel.Trees;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A {@code metav1.Status}: the body of every error.
 *
 * @param code the HTTP status; 0 for a success without one
 * @param reason such as {@code NotFound}, empty for none
 * @param continueToken of {@code metadata.continue}, empty for none
 */
public record ApiStatus(
        int code,
        String reason,
        String message,
        @Nullable StatusDetails details,
        String continueToken) {

    public ApiStatus(int code, String reason, String message, @Nullable StatusDetails details) {
        this(code, reason, message, details, "");
    }

    /** The object as it is sent, with its fields in upstream's order. */
    public ObjectNode toTree() {
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        status.put("kind", "Status");
        status.put("apiVersion", "v1");
        Trees.putUnlessEmpty(status.putObject("metadata"), "continue", continueToken);
        status.put("status", code == 0 || (code >= 200 && code < 300) ? "Success" : "Failure");
        Trees.putUnlessEmpty(status, "message", message);
        Trees.putUnlessEmpty(status, "reason", reason);
        if (details != null) {
            status.set("details", detailsTree(details));
        }
        if (code != 0) {
            status.put("code", code);
        }
        return status;
    }

    private static ObjectNode detailsTree(StatusDetails details) {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        Trees.putUnlessEmpty(tree, "name", details.name());
        Trees.putUnlessEmpty(tree, "group", details.group());
        Trees.putUnlessEmpty(tree, "kind", details.kind());
        Trees.putUnlessEmpty(tree, "uid", details.uid());
        if (!details.causes().isEmpty()) {
            var causes = tree.putArray("causes");
            for (StatusCause cause : details.causes()) {
                ObjectNode node = causes.addObject();
                Trees.putUnlessEmpty(node, "reason", cause.reason());
                Trees.putUnlessEmpty(node, "message", cause.message());
                Trees.putUnlessEmpty(node, "field", cause.field());
            }
        }
        if (details.retryAfterSeconds() > 0) {
            tree.put("retryAfterSeconds", details.retryAfterSeconds());
        }
        return tree;
    }
}

package io.jarnetes.kubeclient;

import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The apiserver refused a request, or could not be reached ({@link #code} 0). */
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int code;
    private final String reason;
    private final transient JsonNode status;

    private ApiException(int code, String reason, String message, JsonNode status) {
        super(message);
        this.code = code;
        this.reason = reason;
        this.status = status;
    }

    /** From a metav1.Status. */
    public static ApiException of(int code, ObjectNode status) {
        String message = Trees.text(status, "message");
        return new ApiException(
                code,
                Trees.text(status, "reason"),
                message.isEmpty() ? "the server answered with status " + code : message,
                status);
    }

    /** For a request without an answer, or with one that isn't an API object. */
    public static ApiException unreachable(String what, Throwable cause) {
        String detail = cause.getMessage();
        ApiException failure =
                new ApiException(
                        0,
                        "",
                        what + ": " + (detail == null ? cause.getClass().getSimpleName() : detail),
                        Trees.object());
        failure.initCause(cause);
        return failure;
    }

    /** For work that can't go on in the present state of the cluster, and is to be tried again. */
    public static ApiException retryLater(String message) {
        return new ApiException(409, "Conflict", message, Trees.object());
    }

    /** The HTTP status, or 0 where no answer came. */
    public int code() {
        return code;
    }

    /** The Status that the server sent; empty where there was none. */
    public JsonNode status() {
        return status;
    }

    public boolean notFound() {
        return code == 404;
    }

    public boolean conflict() {
        return code == 409 && !alreadyExists();
    }

    public boolean alreadyExists() {
        return reason.equals("AlreadyExists");
    }

    public boolean tooManyRequests() {
        return code == 429;
    }

    /** How long the server asks us to wait, up to a minute; zero if it doesn't say. */
    public Duration retryAfter() {
        return Duration.ofSeconds(
                Math.clamp(Trees.integer(status, 0, "details", "retryAfterSeconds"), 0, 60));
    }

    /**
     * Whether the refusal may end without a change that we watch, as when a full server gets room
     * again. Ask again within {@link #retryAfter}.
     */
    public boolean forbiddenForNow() {
        return code == 403 && retryAfter().isPositive();
    }

    public boolean gone() {
        return code == 410;
    }

    /** Whether the namespace is being deleted, so that nothing can be created in it any more. */
    public boolean namespaceTerminating() {
        if (code != 403) {
            return false;
        }
        for (JsonNode cause : Trees.at(status, "details", "causes")) {
            if (Trees.text(cause, "reason").equals("NamespaceTerminating")) {
                return true;
            }
        }
        return false;
    }
}

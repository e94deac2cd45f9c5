package io.jarnetes.apiserver.formats.errors;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.text.GoQuote;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An error that becomes one {@code metav1.Status}. The factories use upstream's codes, reasons and
 * texts ({@code k8s.io/apimachinery/pkg/api/errors}).
 */
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** Upstream's text after "Operation cannot be fulfilled on …" for a stale resourceVersion. */
    public static final String OBJECT_MODIFIED =
            "the object has been modified; please apply your changes to the latest version and try"
                    + " again";

    private final transient ApiStatus status;

    public ApiException(ApiStatus status) {
        this(status, null);
    }

    public ApiException(ApiStatus status, @Nullable Throwable cause) {
        super(status.message(), cause, false, false);
        this.status = status;
    }

    public ApiStatus status() {
        return status;
    }

    public int code() {
        return status.code();
    }

    public boolean is(String reason) {
        return status.reason().equals(reason);
    }

    public static ApiException notFound(GroupResource resource, String name) {
        return of(
                404, "NotFound", resource, name, resource + " " + GoQuote.of(name) + " not found");
    }

    /** For a path that doesn't name a served resource. */
    public static ApiException noSuchResource() {
        return new ApiException(
                new ApiStatus(
                        404,
                        "NotFound",
                        "the server could not find the requested resource",
                        new StatusDetails("", "", "", "", List.of(), 0)));
    }

    public static ApiException alreadyExists(GroupResource resource, String name) {
        String message = resource + " " + GoQuote.of(name) + " already exists";
        return of(409, "AlreadyExists", resource, name, message);
    }

    /** For {@code generateName}, when all generated names were taken. */
    public static ApiException generateNameConflict(
            GroupResource resource, String name, int retryAfterSeconds) {
        String message =
                resource
                        + " "
                        + GoQuote.of(name)
                        + " already exists, the server was not able to generate a unique name for"
                        + " the object";
        StatusDetails details = StatusDetails.of(resource, name).retryAfter(retryAfterSeconds);
        return new ApiException(new ApiStatus(409, "AlreadyExists", message, details));
    }

    public static ApiException conflict(GroupResource resource, String name, String why) {
        String message =
                "Operation cannot be fulfilled on "
                        + resource
                        + " "
                        + GoQuote.of(name)
                        + ": "
                        + why;
        return of(409, "Conflict", resource, name, message);
    }

    /** A conflict of server-side apply with fields of other managers. */
    public static ApiException applyConflict(String message, List<StatusCause> causes) {
        return new ApiException(
                new ApiStatus(409, "Conflict", message, StatusDetails.ofCauses(causes)));
    }

    /**
     * Lists the invalid fields; {@code kind} is the Kind, not the plural.
     *
     * @param group of the kind, empty for the core group
     */
    public static ApiException invalid(
            String group, String kind, String name, List<FieldError> errors) {
        String what = kind + (group.isEmpty() ? "" : "." + group) + " " + GoQuote.of(name);
        String why = Aggregate.text(errors);
        List<StatusCause> causes = errors.stream().map(FieldError::cause).toList();
        return new ApiException(
                new ApiStatus(
                        422,
                        "Invalid",
                        what + " is invalid" + (errors.isEmpty() ? "" : ": " + why),
                        new StatusDetails(name, group, kind, "", causes, 0)));
    }

    public static ApiException badRequest(String message) {
        return plain(400, "BadRequest", message);
    }

    public static ApiException unauthorized() {
        return plain(401, "Unauthorized", "Unauthorized");
    }

    /** A refusal by admission or another policy: {@code pods "x" is forbidden: why}. */
    public static ApiException forbidden(GroupResource resource, String name, String why) {
        String what = resource + (name.isEmpty() ? "" : " " + GoQuote.of(name));
        return of(403, "Forbidden", resource, name, what + " is forbidden: " + why);
    }

    /** A refusal whose cause may pass. Unlike with 429, clients don't repeat it by themselves. */
    public static ApiException forbiddenForNow(
            GroupResource resource, String why, int retryAfterSeconds) {
        String message = forbidden(resource, "", why).status().message();
        StatusDetails details = StatusDetails.of(resource, "").retryAfter(retryAfterSeconds);
        return new ApiException(new ApiStatus(403, "Forbidden", message, details));
    }

    /** The requested revision has been compacted; the client has to list again. */
    public static ApiException expired(String message) {
        return plain(410, "Expired", message);
    }

    public static ApiException methodNotSupported(GroupResource resource, String verb) {
        String message = verb + " is not supported on resources of kind \"" + resource + "\"";
        return of(405, "MethodNotAllowed", resource, "", message);
    }

    /**
     * Like {@link #methodNotSupported}, for verbs that upstream supports and this server doesn't
     * yet.
     */
    public static ApiException notSupportedYet(GroupResource resource, String verb, String why) {
        String message =
                verb + " is not supported on resources of kind \"" + resource + "\": " + why;
        return of(405, "MethodNotAllowed", resource, "", message);
    }

    /**
     * For a request that needs a real container. It has no reason, so clients print only the
     * sentence. Fabric8 would repeat a request for ten seconds if its status were 500 or more.
     */
    public static ApiException impossible(String sentence) {
        return plain(400, "", sentence);
    }

    /** For an aggregated API whose server is simulated. Clients print only the sentence. */
    public static ApiException notImplemented(String sentence) {
        return plain(501, "", sentence);
    }

    public static ApiException notAcceptable(List<String> mediaTypes) {
        return new ApiException(
                new ApiStatus(
                        406,
                        "NotAcceptable",
                        "406: Not Acceptable\n\nAvailable representations: "
                                + String.join(", ", mediaTypes),
                        StatusDetails.ofCauses(List.of())));
    }

    /** For a form or stream that the requested resource doesn't have. */
    public static ApiException onlyAccepted(List<String> mediaTypes) {
        return plain(
                406,
                "NotAcceptable",
                "only the following media types are accepted: " + String.join(", ", mediaTypes));
    }

    /** For a Content-Type that a path doesn't accept. */
    public static ApiException mediaTypeOfRoute() {
        return new ApiException(
                new ApiStatus(
                        415,
                        "UnsupportedMediaType",
                        "415: Unsupported Media Type",
                        StatusDetails.ofCauses(List.of())));
    }

    /** For a method that a path doesn't have. */
    public static ApiException methodNotAllowed() {
        return new ApiException(
                new ApiStatus(
                        405,
                        "MethodNotAllowed",
                        "the server does not allow this method on the requested resource",
                        StatusDetails.ofCauses(List.of())));
    }

    public static ApiException unsupportedMediaType(List<String> mediaTypes) {
        return plain(
                415,
                "UnsupportedMediaType",
                "the body of the request was in an unknown format - accepted media types include: "
                        + String.join(", ", mediaTypes));
    }

    public static ApiException requestEntityTooLarge(String message) {
        return plain(413, "RequestEntityTooLarge", "Request entity too large: " + message);
    }

    public static ApiException tooManyRequests(
            String message, int retryAfterSeconds, StatusCause... causes) {
        return new ApiException(
                new ApiStatus(
                        429,
                        "TooManyRequests",
                        message,
                        StatusDetails.ofCauses(List.of(causes)).retryAfter(retryAfterSeconds)));
    }

    public static ApiException timeout(String message, int retryAfterSeconds) {
        return new ApiException(
                new ApiStatus(
                        504,
                        "Timeout",
                        "Timeout: " + message,
                        StatusDetails.ofCauses(List.of()).retryAfter(retryAfterSeconds)));
    }

    public static ApiException internalError(String message) {
        StatusCause cause = new StatusCause("", message, "");
        return new ApiException(
                new ApiStatus(
                        500,
                        "InternalError",
                        "Internal error occurred: " + message,
                        StatusDetails.ofCauses(List.of(cause))));
    }

    /** An error to which upstream gives no reason: its message is sent as it is, with 500. */
    public static ApiException unclassified(String message) {
        return new ApiException(new ApiStatus(500, "", message, null));
    }

    /** For a request that no server can answer now. */
    public static ApiException serviceUnavailable(String message) {
        return plain(503, "ServiceUnavailable", message);
    }

    private static ApiException plain(int code, String reason, String message) {
        return new ApiException(new ApiStatus(code, reason, message, null));
    }

    private static ApiException of(
            int code, String reason, GroupResource resource, String name, String message) {
        return new ApiException(
                new ApiStatus(code, reason, message, StatusDetails.of(resource, name)));
    }
}

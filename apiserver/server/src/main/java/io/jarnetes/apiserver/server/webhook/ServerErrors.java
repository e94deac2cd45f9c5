package io.jarnetes.apiserver.server.webhook;

import io.jarnetes.text.GoQuote;
import java.nio.charset.StandardCharsets;

/** Client-go's message for an error response that isn't a {@code Status}. */
public final class ServerErrors {

    private static final int SERVER_ERROR = 500;

    /** Client-go's limit. */
    private static final int MAX_TEXT_BYTES = 2048;

    private ServerErrors() {}

    /** The reason of the {@code Status} that client-go makes of it. */
    public static String reason(int code) {
        return switch (code) {
            case 400 -> "BadRequest";
            case 401 -> "Unauthorized";
            case 403 -> "Forbidden";
            case 404 -> "NotFound";
            case 405 -> "MethodNotAllowed";
            case 406 -> "NotAcceptable";
            case 409 -> "Conflict";
            case 415 -> "UnsupportedMediaType";
            case 422 -> "Invalid";
            case 429 -> "TooManyRequests";
            case 503 -> "ServiceUnavailable";
            case 504 -> "Timeout";
            default -> code >= SERVER_ERROR ? "InternalError" : "";
        };
    }

    /** Quotes only the beginning of the body. */
    public static String text(int code, byte[] body) {
        return text(
                code,
                new String(body, 0, Math.min(body.length, MAX_TEXT_BYTES), StandardCharsets.UTF_8)
                        .strip());
    }

    public static String text(int code, String body) {
        return switch (code) {
            case 400 -> "the server rejected our request for an unknown reason";
            case 401 -> "the server has asked for the client to provide credentials";
            // Only the server knows why a request is forbidden, so its own text is used.
            case 403 -> body;
            case 404 -> "the server could not find the requested resource";
            case 405 -> "the server does not allow this method on the requested resource";
            case 406 ->
                    "the server was unable to respond with a content type that the client supports";
            case 409 -> "the server reported a conflict";
            case 415 ->
                    "the server was unable to process the request because it was in an unknown"
                            + " format";
            case 422 -> "the server rejected our request due to an error in our request";
            case 429 ->
                    "the server has received too many requests and has asked us to try again later";
            case 503 -> "the server is currently unable to handle the request";
            case 504 ->
                    "the server was unable to return a response in the time allotted, but may"
                            + " still be processing the request";
            default ->
                    code >= SERVER_ERROR
                            ? "an error on the server ("
                                    + GoQuote.of(body)
                                    + ") has prevented the request from succeeding"
                            : "the server responded with the status code "
                                    + code
                                    + " but did not return more information";
        };
    }
}

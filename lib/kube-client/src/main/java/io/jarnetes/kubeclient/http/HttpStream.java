package io.jarnetes.kubeclient.http;

/**
 * The headers of a response, and its body as it arrives. Closing the body ends the request.
 *
 * @param code the HTTP status code
 * @param retryAfterSeconds from the header Retry-After; negative for none
 */
public record HttpStream(int code, int retryAfterSeconds, Body body) {

    /** Whether the code is 2xx. */
    public boolean successful() {
        return code / 100 == 2;
    }
}

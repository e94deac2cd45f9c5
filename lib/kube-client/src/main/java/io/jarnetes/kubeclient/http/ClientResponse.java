package io.jarnetes.kubeclient.http;

/**
 * A complete response.
 *
 * @param code the HTTP status code
 * @param retryAfterSeconds from the header Retry-After; negative for none
 */
public record ClientResponse(int code, int retryAfterSeconds, byte[] body) {

    /** Whether the code is 2xx. */
    public boolean successful() {
        return code / 100 == 2;
    }
}

package io.jarnetes.kubeclient.http;

/**
 * A complete response.
 *
 * @param code the HTTP status code
 */
public record ClientResponse(int code, byte[] body) {

    /** Whether the code is 2xx. */
    public boolean successful() {
        return code / 100 == 2;
    }
}

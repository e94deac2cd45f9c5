package io.jarnetes.kubeclient.http;

/**
 * A complete response.
 *
 * @param code the HTTP status code
 * @param retryAfterSeconds from the header Retry-After; negative for none
 */
public record ClientResponse(int code, int retryAfterSeconds, byte[] body) {

    /** The limit of a body. The API server passes on whatever an aggregated API answers. */
    public static final int MAX_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 16, 16 << 20, 512 << 20);

    /** Whether the code is 2xx. */
    public boolean successful() {
        return code / 100 == 2;
    }
}

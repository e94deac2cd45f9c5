package io.jarnetes.kubeclient.http;

import java.io.InputStream;

/**
 * The headers of a response, and its body as it arrives. Closing the body ends the request.
 *
 * @param code the HTTP status code
 */
public record HttpStream(int code, InputStream body) {

    /** Whether the code is 2xx. */
    public boolean successful() {
        return code / 100 == 2;
    }
}

package io.jarnetes.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * Refuses a request and says why. At a closed port, a client would retry for a long time, and its
 * error would explain nothing.
 */
final class DeadEnd {

    private static final int PATIENCE_MILLIS = 1000;

    private DeadEnd() {}

    static void refuse(Socket client, String why) throws IOException {
        answer(client, 400, "BadRequest", why);
    }

    /** Fabric8 repeats the request after this answer, but not after its own time-out. */
    static void askToRetry(Socket client, String why) throws IOException {
        answer(client, 503, "ServiceUnavailable", why);
    }

    private static void answer(Socket client, int code, String reason, String why)
            throws IOException {
        String status =
                """
                {"kind":"Status","apiVersion":"v1","status":"Failure","code":%s,"reason":"%s","message":"%s"}\
                """
                        .formatted(
                                code,
                                reason,
                                why.replaceAll("[\"\\\\]", "\\\\$0")
                                        .replaceAll("\\p{Cntrl}+", " "));
        String answer =
                "HTTP/1.1 %s %s\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n%s"
                        .formatted(
                                code,
                                reason,
                                status.getBytes(StandardCharsets.UTF_8).length,
                                status);
        client.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
        client.shutdownOutput();
        // Closing with unread bytes would reset the connection, and lose the answer.
        client.setSoTimeout(PATIENCE_MILLIS);
        client.getInputStream().transferTo(OutputStream.nullOutputStream());
    }
}

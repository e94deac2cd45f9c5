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
        String status =
                """
                {"kind":"Status","apiVersion":"v1","status":"Failure","code":400,"reason":"BadRequest","message":"%s"}\
                """
                        .formatted(
                                why.replaceAll("[\"\\\\]", "\\\\$0")
                                        .replaceAll("\\p{Cntrl}+", " "));
        String answer =
                "HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n%s"
                        .formatted(status.getBytes(StandardCharsets.UTF_8).length, status);
        client.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
        client.shutdownOutput();
        // Closing with unread bytes would reset the connection, and lose the answer.
        client.setSoTimeout(PATIENCE_MILLIS);
        client.getInputStream().transferTo(OutputStream.nullOutputStream());
    }
}

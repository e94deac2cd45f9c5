package io.jarnetes.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * A server on loopback that refuses every request and says why. At a closed port, a client would
 * retry for a long time, and its error would explain nothing.
 */
final class DeadEnd {

    private static final int PATIENCE_MILLIS = 1000;

    private final ServerSocket server;
    private final byte[] answer;

    /**
     * Serves until the JVM ends.
     *
     * @param why in ASCII, without quotes
     */
    DeadEnd(String why) throws IOException {
        String status =
                """
                {"kind":"Status","apiVersion":"v1","status":"Failure","code":400,"reason":"BadRequest","message":"%s"}\
                """
                        .formatted(why);
        answer =
                "HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n%s"
                        .formatted(status.length(), status)
                        .getBytes(StandardCharsets.US_ASCII);
        server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
        Thread thread = new Thread(this::serve, "jarnetes-dead-end");
        thread.setDaemon(true);
        thread.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.setSoTimeout(PATIENCE_MILLIS);
                InputStream request = client.getInputStream();
                if (request.read() >= 0) {
                    client.getOutputStream().write(answer);
                    client.shutdownOutput();
                    // Closing with unread bytes would reset the connection, and lose the answer.
                    request.transferTo(OutputStream.nullOutputStream());
                }
            } catch (IOException e) {
                // This client is silent or gone.
            }
        }
    }
}

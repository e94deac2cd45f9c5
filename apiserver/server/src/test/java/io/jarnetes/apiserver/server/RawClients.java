package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.base.tls.AnyCertificate;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** Connections to a test's server that send exact bytes, and read only when the test does. */
final class RawClients implements AutoCloseable {

    private static final int PATIENCE_MILLIS = 120_000;

    private final int port;
    private final List<Socket> sockets = new ArrayList<>();

    RawClients(int port) {
        this.port = port;
    }

    /** In the text, {@code ~} ends a line. */
    static byte[] bytes(String text) {
        return text.replace("~", "\r\n").getBytes(ISO_8859_1);
    }

    /** Opens a connection without TLS. */
    Socket send(String text) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.setTcpNoDelay(true);
        sockets.add(socket);
        offer(socket, bytes(text));
        return socket;
    }

    static void offer(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException _) {
            // The server may have closed the connection.
        }
    }

    /** Reads the head of a response. */
    static int status(Socket socket) throws IOException {
        return Integer.parseInt(head(socket).substring(9, 12));
    }

    /** Reads the head of a message, and returns it with {@code ~} at the end of each line. */
    static String head(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            head.append((char) in.readUnsignedByte());
        }
        return head.toString().replace("\r\n", "~");
    }

    void awaitClosed(int index) throws IOException {
        try {
            sockets.get(index).getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException _) {
            // Closed with a reset.
        }
    }

    /** Opens a connection of HTTP/2 that never widens a window. */
    Socket http2() throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new AnyCertificate()}, null);
        SSLSocket socket =
                (SSLSocket)
                        context.getSocketFactory().createSocket(send(""), "127.0.0.1", port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        offer(socket, bytes("PRI * HTTP/2.0~~SM~~"));
        offer(socket, frame(Http2FrameTypes.SETTINGS, 0, 0, ""));
        awaitFrames(socket, Http2FrameTypes.SETTINGS, 1);
        offer(socket, frame(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0, ""));
        return socket;
    }

    /** An administrator's GET, with an entry of HPACK's static table repeated after its headers. */
    static byte[] request(int stream, String path, int repeats) {
        return request(
                stream, path, field("authorization", "Bearer admin") + "\u0090".repeat(repeats));
    }

    static byte[] request(int stream, String path, String fields) {
        String start =
                field(":method", "GET")
                        + field(":scheme", "https")
                        + field(":authority", "x")
                        + field(":path", path);
        return frame(
                Http2FrameTypes.HEADERS,
                Http2Flags.END_HEADERS | Http2Flags.END_STREAM,
                stream,
                start + fields);
    }

    static String field(String name, String value) {
        return "\0" + (char) name.length() + name + (char) value.length() + value;
    }

    private static byte[] frame(byte type, int flags, int stream, String payload) {
        return ByteBuffer.allocate(9 + payload.length())
                .putInt(payload.length() << 8 | (type & 0xff))
                .put((byte) flags)
                .putInt(stream)
                .put(payload.getBytes(ISO_8859_1))
                .array();
    }

    static boolean awaitResponses(Socket socket, int count) throws IOException {
        return awaitFrames(socket, Http2FrameTypes.HEADERS, count);
    }

    /** False if the connection ends first. */
    static boolean awaitFrames(Socket socket, byte type, int count) throws IOException {
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int seen = 0; seen < count; ) {
                int start = in.readInt();
                in.skipNBytes(5L + (start >>> 8));
                seen += (byte) start == type ? 1 : 0;
            }
            return true;
        } catch (EOFException | SocketException | SSLException _) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }
}

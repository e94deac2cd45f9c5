package io.jarnetes.net.dial;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.Urls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;

/**
 * Asks a proxy for a connection to a server, by HTTP's CONNECT or by SOCKS 5 (RFC 1928 and 1929).
 * It does no I/O, so that blocking sockets and event loops can share it.
 */
public final class ProxyHandshake {
    private static final int MAX_REPLY_BYTES = 64 << 10;
    private static final int MAX_SOCKS_TEXT_BYTES = 255;
    private static final int SOCKS_PORT = 1080;
    private static final byte VERSION = 5;
    private static final byte NO_LOGIN = 0;
    private static final byte PASSWORD = 2;
    private static final byte CONNECT = 1;
    private static final byte IPV4 = 1;
    private static final byte NAME = 3;
    private static final byte[] NOTHING = {};

    /** The reply that comes next. */
    private enum Awaited {
        HTTP_HEAD,
        METHOD,
        LOGIN,
        CONNECTION,
        NONE
    }

    private final String user;
    private final String password;
    private final String host;
    private final int port;
    private final StringBuilder reply = new StringBuilder();
    private Awaited awaited;

    /**
     * @param proxy with the scheme http or socks5, and perhaps a user and password
     * @param host of the server; the proxy looks it up
     */
    public ProxyHandshake(URI proxy, String host, int port) {
        String[] login = Objects.requireNonNullElse(proxy.getUserInfo(), "").split(":", 2);
        this.user = login[0];
        this.password = login.length == 2 ? login[1] : "";
        this.host = host;
        this.port = port;
        this.awaited = isSocks(proxy) ? Awaited.METHOD : Awaited.HTTP_HEAD;
    }

    private static boolean isSocks(URI proxy) {
        return "socks5".equals(proxy.getScheme());
    }

    /** The port on which a proxy listens. */
    public static int port(URI proxy) {
        return isSocks(proxy) && Urls.port(proxy) < 0 ? SOCKS_PORT : Urls.portOrDefault(proxy);
    }

    /** Says in Go's words that the proxy can't be reached. */
    public static IOException unreachable(Throwable cause) {
        return new IOException("proxyconnect tcp: " + cause.getMessage(), cause);
    }

    /** What the client sends first. */
    public byte[] greeting() {
        if (awaited == Awaited.METHOD) {
            return user.isEmpty()
                    ? new byte[] {VERSION, 1, NO_LOGIN}
                    : new byte[] {VERSION, 2, NO_LOGIN, PASSWORD};
        }
        String target = Urls.hostPort(host, port);
        String login =
                user.isEmpty()
                        ? ""
                        : "Proxy-Authorization: " + HeaderRules.basic(user, password) + "\r\n";
        return ("CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n" + login + "\r\n")
                .getBytes(UTF_8);
    }

    /** Whether all further bytes are the server's. */
    public boolean isDone() {
        return awaited == Awaited.NONE;
    }

    /**
     * Takes the proxy's next byte, or -1 if it has closed the connection.
     *
     * @return what to send now, which is mostly empty
     * @throws IOException if the proxy refuses
     */
    public byte[] receive(int next) throws IOException {
        if (next < 0 || reply.length() == MAX_REPLY_BYTES) {
            throw new IOException("the proxy's response is incomplete or too long");
        }
        reply.append((char) next);
        if (!isReplyComplete()) {
            return NOTHING;
        }
        String whole = reply.toString();
        reply.setLength(0);
        return awaited == Awaited.HTTP_HEAD ? answerHttp(whole) : answerSocks(whole.charAt(1));
    }

    private boolean isReplyComplete() {
        int length = reply.length();
        return switch (awaited) {
            case HTTP_HEAD ->
                    reply.indexOf("\n\r\n", length - 3) >= 0
                            || reply.indexOf("\n\n", length - 2) >= 0;
            case METHOD, LOGIN -> length == 2;
            // Four bytes come before the address, and a port after it.
            case CONNECTION -> length > 4 && length == 4 + addressBytes() + 2;
            case NONE -> throw new IllegalStateException("the handshake is over");
        };
    }

    private int addressBytes() {
        return switch (reply.charAt(3)) {
            case IPV4 -> 4;
            case NAME -> 1 + reply.charAt(4);
            default -> 16;
        };
    }

    private byte[] answerHttp(String head) throws IOException {
        String status = head.split("\\s+", 3)[1];
        if (!status.equals("200")) {
            throw new IOException("the proxy refused the connection with status " + status);
        }
        awaited = Awaited.NONE;
        return NOTHING;
    }

    private byte[] answerSocks(int code) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (awaited == Awaited.METHOD && code == PASSWORD) {
            awaited = Awaited.LOGIN;
            out.write(1);
            writeText(user, out);
            writeText(password, out);
        } else if (code != 0) {
            String what = awaited == Awaited.CONNECTION ? "connection" : "login";
            throw new IOException("the proxy refused the " + what + " with SOCKS code " + code);
        } else if (awaited == Awaited.CONNECTION) {
            awaited = Awaited.NONE;
        } else {
            awaited = Awaited.CONNECTION;
            out.writeBytes(new byte[] {VERSION, CONNECT, 0, NAME});
            writeText(host, out);
            out.write(port >> 8);
            out.write(port);
        }
        return out.toByteArray();
    }

    private static void writeText(String text, ByteArrayOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        if (bytes.length > MAX_SOCKS_TEXT_BYTES) {
            throw new IOException("SOCKS allows only 255 bytes for a host, user or password");
        }
        out.write(bytes.length);
        out.writeBytes(bytes);
    }
}

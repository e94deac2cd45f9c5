package io.jarnetes.net.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.client.RemoteRequest;
import io.jarnetes.net.client.RemoteResponse;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.server.ResponseClosedException;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Forwards one request to another server, and streams the response back. */
public final class ReverseProxy {
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final int SWITCHED = 101;

    /**
     * Headers that belong to one connection (RFC 9110, section 7.6.1), or are credentials for the
     * proxy.
     */
    private static final Set<String> NOT_FORWARDED =
            Set.of(
                    "authorization",
                    "connection",
                    "content-length",
                    "expect",
                    "host",
                    "keep-alive",
                    "proxy-authenticate",
                    "proxy-authorization",
                    "proxy-connection",
                    "te",
                    "trailer",
                    "transfer-encoding",
                    "upgrade");

    /** Only the proxy decides which web pages may read its responses. */
    private static final Set<String> CORS =
            Set.of(
                    "access-control-allow-credentials",
                    "access-control-allow-headers",
                    "access-control-allow-methods",
                    "access-control-allow-origin");

    /** The other server's response, on its way to the client. */
    public record Reply(int status, List<Map.Entry<String, String>> headers, InputStream body) {

        /** The first header with this name; empty if there is none. */
        public String header(String name) {
            return HeaderRules.first(headers, name);
        }

        /** Replaces a header; an empty value removes it. */
        public Reply with(String name, String value) {
            List<Map.Entry<String, String>> changed = new ArrayList<>(headers);
            changed.removeIf(each -> each.getKey().equalsIgnoreCase(name));
            if (!value.isEmpty()) {
                changed.add(Map.entry(name, value));
            }
            return new Reply(status, changed, body);
        }

        /** Replaces the body by one of unknown length. */
        public Reply withBody(InputStream other) {
            return new Reply(status, headers, other).with("Content-Length", "");
        }
    }

    /** Changes a response before anything is sent to the client. */
    @FunctionalInterface
    public interface ReplyFilter {
        Reply apply(Reply reply) throws IOException;
    }

    /** What becomes of the other server's redirects. */
    public enum Redirects implements ReplyFilter {
        FORWARD,
        /** The client gets 502, because it might follow one with its credentials. */
        REJECT;

        @Override
        public Reply apply(Reply reply) {
            if (this == FORWARD
                    || reply.status() / 100 != 3
                    || reply.header("Location").isEmpty()) {
                return reply;
            }
            byte[] text =
                    "the backend attempted to redirect this request, which is not permitted"
                            .getBytes(UTF_8);
            return new Reply(
                    502,
                    ResponseWriter.textHeaders(ResponseWriter.PLAIN_TEXT, text.length),
                    new ByteArrayInputStream(text));
        }
    }

    private ReverseProxy() {}

    /**
     * Returns when the response has ended, or after an upgrade when one side has closed.
     *
     * @param added the proxy's own headers, which the client can't take away by naming them in
     *     {@code Connection}
     * @param time the limit of the whole call; zero for no limit
     * @throws IOException if there is no response; nothing has been sent to the client then
     * @throws ResponseClosedException if the response was cut off; the caller must not end it
     */
    public static void forward(
            RemoteServer server,
            WebRequest request,
            List<Map.Entry<String, String>> added,
            Duration time,
            ReplyFilter filter,
            ResponseWriter client)
            throws IOException {
        List<Map.Entry<String, String>> headers = endToEnd(request.headers());
        String upgrade = upgrade(request.headers());
        if (!upgrade.isEmpty()) {
            headers.add(Map.entry("Connection", "Upgrade"));
            headers.add(Map.entry("Upgrade", upgrade));
        }
        headers.addAll(added);
        boolean harmless = Set.of("GET", "HEAD", "OPTIONS").contains(request.method());
        RemoteRequest sent =
                new RemoteRequest(
                        request.method(), request.target(), headers, request.body(), harmless);
        // A call ends with its client, even while the other server sends nothing.
        try (RemoteResponse response = server.send(sent, time, client::onClose)) {
            checkUpgrade(!upgrade.isEmpty(), response.status());
            Reply reply = new Reply(response.status(), response.headers(), response.body());
            pass(filter.apply(reply), response, client);
        }
    }

    /**
     * The protocol that the client asks for; empty for none. Only the proxy itself could take h2c.
     */
    public static String upgrade(List<Map.Entry<String, String>> headers) {
        String protocol = HeaderRules.first(headers, "Upgrade");
        String connection = String.join(",", HeaderRules.all(headers, "Connection"));
        boolean asked = connection.toLowerCase(Locale.ROOT).contains("upgrade");
        return asked && !protocol.toLowerCase(Locale.ROOT).contains("h2c") ? protocol : "";
    }

    private static void checkUpgrade(boolean asked, int status) throws IOException {
        if (status == SWITCHED && !asked) {
            throw new IOException("the server switched protocols without being asked to");
        }
        if (status != SWITCHED && status < 400 && asked) {
            throw new IOException("invalid upgrade response: status code " + status);
        }
    }

    private static void pass(Reply reply, RemoteResponse response, ResponseWriter client) {
        try (InputStream _ = reply.body()) {
            if (reply.status() == SWITCHED) {
                client.tunnel(reply.headers(), response.in(), response.out());
            } else {
                stream(reply, client);
            }
        } catch (IOException e) {
            // The client must not take a partial response for a complete one.
            throw new ResponseClosedException(
                    "the other server's response was cut off: " + e.getMessage());
        }
    }

    private static void stream(Reply response, ResponseWriter client) throws IOException {
        List<Map.Entry<String, String>> headers = endToEnd(response.headers());
        headers.removeIf(each -> CORS.contains(each.getKey().toLowerCase(Locale.ROOT)));
        String length = response.header("Content-Length");
        if (!length.isEmpty() && response.header("Transfer-Encoding").isEmpty()) {
            headers.add(Map.entry("Content-Length", length));
        }
        client.start(response.status(), headers);
        client.flush();
        byte[] buffer = new byte[BUFFER_BYTES];
        InputStream body = response.body();
        for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
            client.write(Arrays.copyOf(buffer, read));
            client.flush();
        }
        client.end();
    }

    private static List<Map.Entry<String, String>> endToEnd(
            List<Map.Entry<String, String>> headers) {
        Set<String> dropped = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        dropped.addAll(NOT_FORWARDED);
        for (String name :
                String.join(",", HeaderRules.all(headers, "Connection")).split(",", -1)) {
            dropped.add(name.strip());
        }
        List<Map.Entry<String, String>> kept = new ArrayList<>(headers);
        kept.removeIf(each -> dropped.contains(each.getKey()));
        return kept;
    }
}

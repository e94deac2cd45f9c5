package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.net.proxy.ReverseProxy;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * Makes a server's redirects and links to itself lead through the proxy. Redirects are never
 * followed.
 *
 * @param prefix the escaped path of the proxy, without a slash at the end
 * @param backend the server's host and port
 * @param front the host that the client has asked for
 */
record ProxyLinks(String prefix, String backend, String front) implements ReverseProxy.ReplyFilter {

    private static final Pattern ROOTED =
            Pattern.compile(
                    "(?<origin>(?:[A-Za-z][A-Za-z0-9+.-]*:)?//(?<host>[^/?#]*))?+(?<path>/[^?#]*)(?<rest>.*)",
                    Pattern.DOTALL);

    /** The low bits of the first byte in RFC 1950. */
    private static final int ZLIB = 8;

    @Override
    public ReverseProxy.Reply apply(ReverseProxy.Reply reply) throws IOException {
        String location = reply.header("Location");
        if (!location.isEmpty()) {
            return reply.with("Location", rewrite(location));
        }
        String type = reply.header("Content-Type").split(";", 2)[0].strip();
        String encoding = reply.header("Content-Encoding");
        // A range of a page must keep its length.
        if (!type.equals("text/html")
                || reply.status() == 206
                || !List.of("", "gzip", "deflate").contains(encoding)) {
            return reply;
        }
        InputStream page = encoding.isEmpty() ? reply.body() : decompressed(reply.body(), encoding);
        return reply.with("Content-Encoding", "").withBody(new HtmlLinks(page, this::rewrite));
    }

    private static InputStream decompressed(InputStream body, String encoding) throws IOException {
        PushbackInputStream in = new PushbackInputStream(body);
        int first = in.read();
        if (first < 0) {
            return in;
        }
        in.unread(first);
        if (encoding.equals("gzip")) {
            return new GZIPInputStream(in);
        }
        // Some servers send deflate with zlib's header, and others without.
        return new InflaterInputStream(in, new Inflater((first & 0xf) != ZLIB)) {
            @Override
            public void close() {
                inf.end();
            }
        };
    }

    /** Relative links and those to other hosts stay as they are. */
    String rewrite(String url) {
        Matcher parts = ROOTED.matcher(url);
        if (!parts.matches()) {
            return url;
        }
        String host = parts.group("host");
        if (host != null
                && !host.equals(front)
                && !host.equals(backend)
                && !(host + ":80").equals(backend)) {
            return url;
        }
        String path = parts.group("path");
        return (front.equals(host) ? parts.group("origin") : "")
                + (path.startsWith(prefix) ? "" : prefix)
                + path
                + parts.group("rest");
    }
}

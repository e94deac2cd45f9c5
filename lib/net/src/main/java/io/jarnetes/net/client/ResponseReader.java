package io.jarnetes.net.client;

import io.jarnetes.net.HeaderRules;
import io.jarnetes.text.GoQuote;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads responses of HTTP/1.1 from a connection (RFC 9112). */
final class ResponseReader {

    /** The limit of a status line with all headers. */
    private static final int MAX_HEAD_BYTES = 1 << 20;

    private static final Pattern CHUNK_SIZE = Pattern.compile("0*\\p{XDigit}{1,15}");

    private final InputStream in;
    private int headBytes;

    ResponseReader(InputStream in) {
        this.in = in;
    }

    /** A status line with its headers, in the order in which they came. */
    record Head(boolean http10, int status, List<Map.Entry<String, String>> headers) {

        /** Whether the server takes another request on this connection. */
        boolean keepsAlive() {
            String options =
                    String.join(",", HeaderRules.all(headers, "Connection"))
                            .toLowerCase(Locale.ROOT);
            return !options.contains("close") && (!http10 || options.contains("keep-alive"));
        }

        String first(String name) {
            return HeaderRules.first(headers, name);
        }
    }

    /**
     * The head of the response; interim responses (1xx) are skipped.
     *
     * @throws EOFException when the server closed the connection instead of responding
     */
    Head head() throws IOException {
        headBytes = 0;
        while (true) {
            String first = line();
            int status = status(first);
            List<Map.Entry<String, String>> headers = headers();
            if (status >= 200 || status == 101) {
                return new Head(first.startsWith("HTTP/1.0"), status, headers);
            }
        }
    }

    private List<Map.Entry<String, String>> headers() throws IOException {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        String line = line();
        while (!line.isEmpty()) {
            StringBuilder header = new StringBuilder(line);
            // An indented line continues the header before it (RFC 9112, section 5.2).
            for (line = line(); line.startsWith(" ") || line.startsWith("\t"); line = line()) {
                header.append(' ').append(line.strip());
            }
            add(header.toString(), headers);
        }
        return headers;
    }

    private static void add(String line, List<Map.Entry<String, String>> headers)
            throws IOException {
        int colon = line.indexOf(':');
        String name = line.substring(0, Math.max(colon, 0));
        // Go tolerates blanks in a name. No such header is looked for or forwarded.
        if (!HeaderRules.isToken(name.replace(" ", "")) || !HeaderRules.isValue(line)) {
            throw new IOException("malformed MIME header line: " + line);
        }
        if (!name.contains(" ")) {
            headers.add(Map.entry(name, line.substring(colon + 1).strip()));
        }
    }

    private static int status(String line) throws IOException {
        String[] words = line.split(" ", 3);
        if (words.length < 2 || !words[0].matches("HTTP/1\\.\\d") || !words[1].matches("\\d{3}")) {
            throw new IOException(
                    "net/http: HTTP/1.x transport connection broken: malformed HTTP response "
                            + GoQuote.of(line));
        }
        return Integer.parseInt(words[1]);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException(headBytes == 0 ? "EOF" : "unexpected EOF");
            }
            if (++headBytes > MAX_HEAD_BYTES) {
                throw new IOException(
                        "net/http: server response headers exceeded "
                                + MAX_HEAD_BYTES
                                + " bytes; aborted");
            }
            line.append((char) next);
        }
        int end = line.length();
        return end > 0 && line.charAt(end - 1) == '\r'
                ? line.substring(0, end - 1)
                : line.toString();
    }

    /** Whether a response has a body at all. */
    static boolean hasBody(String method, int status) {
        return !method.equals("HEAD") && status != 204 && status != 304 && status >= 200;
    }

    /** How the end of a body is recognized. */
    private enum Framing {
        LENGTH,
        CHUNKS,
        /** By the end of the connection, which can't be used again. */
        CONNECTION
    }

    Body empty() {
        return new Body(0, Framing.LENGTH);
    }

    /** The body that follows a head. */
    Body body(Head head) throws IOException {
        String coding = String.join(", ", HeaderRules.all(head.headers, "Transfer-Encoding"));
        if (coding.equalsIgnoreCase("chunked")) {
            return new Body(0, Framing.CHUNKS);
        }
        if (!coding.isEmpty()) {
            throw new IOException("unsupported transfer encoding: " + GoQuote.of(coding));
        }
        List<String> lengths = HeaderRules.all(head.headers, "Content-Length");
        if (lengths.isEmpty()) {
            return new Body(Long.MAX_VALUE, Framing.CONNECTION);
        }
        String length = lengths.getFirst();
        if (!lengths.stream().allMatch(length::equals)) {
            throw new IOException("http: message cannot contain multiple Content-Length headers");
        }
        if (!length.matches("\\d{1,18}")) {
            throw new IOException("bad Content-Length " + GoQuote.of(length));
        }
        return new Body(Long.parseLong(length), Framing.LENGTH);
    }

    /**
     * The bytes of one body. It ends where the body ends, and leaves the connection right after it.
     */
    final class Body extends InputStream {
        private final Framing framing;
        private long left;
        private boolean finished;

        private Body(long length, Framing framing) {
            this.left = length;
            this.framing = framing;
            this.finished = framing == Framing.LENGTH && length == 0;
        }

        /** Whether the body was read to its end, so that the connection can be used again. */
        boolean finished() {
            return finished;
        }

        private boolean more() throws IOException {
            if (finished) {
                return false;
            }
            if (framing == Framing.CHUNKS && left == 0) {
                headBytes = 0;
                String size = line().split(";", 2)[0].strip();
                if (!CHUNK_SIZE.matcher(size).matches()) {
                    throw new IOException("invalid byte in chunk length");
                }
                left = Long.parseLong(size, 16);
                if (left == 0) {
                    while (!line().isEmpty()) {
                        // Trailers are skipped: nobody needs them.
                    }
                    finished = true;
                }
            }
            return !finished;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (!more()) {
                return -1;
            }
            int count = in.read(bytes, offset, (int) Math.min(length, left));
            if (count < 0) {
                if (framing == Framing.CONNECTION) {
                    return -1;
                }
                throw new EOFException("unexpected EOF");
            }
            left -= count;
            if (left == 0) {
                if (framing != Framing.CHUNKS) {
                    finished = true;
                } else if (!line().isEmpty()) {
                    throw new IOException("malformed chunked encoding");
                }
            }
            return count;
        }

        @Override
        public int available() throws IOException {
            return (int) Math.min(in.available(), left);
        }
    }
}

package io.jarnetes.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Replaces one bearer token in a stream of HTTP requests, wherever the stream is cut. */
final class TokenSwap {

    /** Clients differ in the case of the header's first letter. */
    private static final String HEADER = "uthorization: Bearer ";

    private final String wanted;
    private final String replacement;

    /** How much of {@link #wanted} was just read. The part after the header is held back. */
    private int matched;

    TokenSwap(String token, String replacement) {
        this.wanted = HEADER + token;
        this.replacement = replacement;
    }

    /** Returns what to send for the next bytes of the stream. */
    byte[] next(byte[] bytes, int length) {
        StringBuilder out = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            char next = (char) (bytes[i] & 0xff);
            if (next != wanted.charAt(matched)) {
                out.append(wanted, Math.min(HEADER.length(), matched), matched);
                matched = 0;
            }
            if (next == wanted.charAt(matched)) {
                matched++;
            }
            if (matched <= HEADER.length()) {
                out.append(next);
            } else if (matched == wanted.length()) {
                out.append(replacement);
                matched = 0;
            }
        }
        return out.toString().getBytes(ISO_8859_1);
    }
}

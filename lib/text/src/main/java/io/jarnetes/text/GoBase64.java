package io.jarnetes.text;

import java.util.Base64;

/**
 * Decodes base64 as Go does: padding is required, and line breaks are dropped. An invalid text
 * causes an {@link IllegalArgumentException} with Go's message.
 */
public final class GoBase64 {
    private static final String ALPHANUMERIC =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    private GoBase64() {}

    public static byte[] decode(String text) {
        return decode(text, Base64.getDecoder(), ALPHANUMERIC + "+/");
    }

    private static byte[] decode(String text, Base64.Decoder decoder, String alphabet) {
        String joined = text.replace("\r", "").replace("\n", "");
        try {
            if (joined.length() % 4 == 0) {
                return decoder.decode(joined);
            }
        } catch (IllegalArgumentException e) {
            // Go's message follows below.
        }
        throw new IllegalArgumentException(
                "illegal base64 data at input byte " + firstIllegal(text, alphabet));
    }

    /** With the alphabet for URLs. */
    public static byte[] decodeUrl(String text) {
        return decode(text, Base64.getUrlDecoder(), ALPHANUMERIC + "-_");
    }

    /** The byte that Go blames: one that doesn't belong there, or the start of an open group. */
    private static int firstIllegal(String text, String alphabet) {
        int inGroup = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n' || c == '\r') {
                continue;
            }
            if (alphabet.indexOf(c) >= 0) {
                inGroup = (inGroup + 1) % 4;
            } else if (c != '=' || inGroup < 2) {
                return i;
            } else {
                return afterPadding(text, i, inGroup);
            }
        }
        return text.length() - inGroup;
    }

    /**
     * A group of two letters needs two padding signs, one of three letters needs one, and nothing
     * may follow.
     */
    private static int afterPadding(String text, int first, int inGroup) {
        int next = skipLineEnds(text, first + 1);
        if (inGroup == 2) {
            if (next == text.length()) {
                return next;
            }
            if (text.charAt(next) != '=') {
                return next - 1;
            }
            next = skipLineEnds(text, next + 1);
        }
        return next;
    }

    private static int skipLineEnds(String text, int from) {
        int at = from;
        while (at < text.length() && (text.charAt(at) == '\n' || text.charAt(at) == '\r')) {
            at++;
        }
        return at;
    }
}

package io.jarnetes.text;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses IP addresses as Go does. The JDK accepts more forms, and asks a name server about others.
 */
public final class GoIp {
    private static final int V4_BYTES = 4;
    private static final int V6_BYTES = 16;
    private static final Pattern LEADING_ZEROS =
            Pattern.compile("(?<!\\p{XDigit})0+(?=\\p{XDigit})");

    private final String text;
    private final ByteBuffer bytes = ByteBuffer.allocate(V6_BYTES);
    private int at;
    private int end;

    /** How many bytes come before the {@code ::}; -1 if there is none. */
    private int gap = -1;

    private GoIp(String text) {
        this.text = text;
        this.end = text.length();
    }

    /**
     * Go's {@code netip.ParseAddr}: 4 bytes, or 16 for a text with colons. A zone is dropped.
     *
     * @throws IllegalArgumentException with Go's message
     */
    public static byte[] parse(String text) {
        GoIp parser = new GoIp(text);
        int separator = text.chars().filter(c -> ".:%".indexOf(c) >= 0).findFirst().orElse(0);
        return switch (separator) {
            case '.' -> parser.dotted();
            case ':' -> parser.groups();
            case '%' -> throw parser.error("missing IPv6 address");
            default -> throw parser.error("unable to parse IP");
        };
    }

    /**
     * Like {@link #parse}, but null for an invalid text or one with a zone ({@code net.ParseIP}).
     */
    public static byte @Nullable [] orNull(String text) {
        try {
            return text.contains("%") ? null : parse(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Like {@link #orNull}, but numbers may have leading zeros, as before Go 1.17. */
    public static byte @Nullable [] sloppy(String text) {
        return orNull(LEADING_ZEROS.matcher(text).replaceAll(""));
    }

    /** The last four bytes of an address in {@code ::ffff:0:0/96}; any other address as it is. */
    public static byte[] unmapped(byte[] address) {
        ByteBuffer words = ByteBuffer.wrap(address);
        boolean mapped =
                address.length == V6_BYTES && words.getLong() == 0 && words.getInt() == 0xffff;
        return mapped ? Arrays.copyOfRange(address, V6_BYTES - V4_BYTES, V6_BYTES) : address;
    }

    private byte[] dotted() {
        byte[] address = new byte[V4_BYTES];
        for (int i = 0; i < V4_BYTES; i++) {
            int from = at;
            address[i] = octet();
            if (at == end) {
                if (i < V4_BYTES - 1) {
                    throw error("IPv4 address too short");
                }
                return address;
            }
            require(sees('.'), "unexpected character");
            require(at > from && at < end - 1, "IPv4 field must have at least one digit");
            at++;
        }
        throw error("IPv4 address too long");
    }

    private byte octet() {
        int value = 0;
        for (int from = at; at < end && text.charAt(at) >= '0' && text.charAt(at) <= '9'; at++) {
            if (at > from && value == 0) {
                throw error("IPv4 field has octet with leading zero");
            }
            value = value * 10 + text.charAt(at) - '0';
            if (value > 255) {
                throw error("IPv4 field has value >255");
            }
        }
        return (byte) value;
    }

    private byte[] groups() {
        int zone = text.indexOf('%');
        if (zone == end - 1) {
            throw error("zone must be a non-empty string");
        }
        end = zone < 0 ? end : zone;
        if (text.startsWith("::")) {
            gap = 0;
            at = 2;
        }
        while (at < end) {
            require(bytes.hasRemaining(), "trailing garbage after address");
            group();
            if (at < end) {
                colons();
            }
        }
        return withGapFilled();
    }

    private void group() {
        int after = at;
        while (after < end && HexFormat.isHexDigit(text.charAt(after))) {
            after++;
        }
        require(after - at <= 4, "each group must have 4 or less digits");
        require(after > at, "each colon-separated field must have at least one digit");
        if (text.startsWith(".", after)) {
            require(
                    gap >= 0 || bytes.remaining() == V4_BYTES,
                    "embedded IPv4 address must replace the final 2 fields of the address");
            require(
                    bytes.remaining() >= V4_BYTES,
                    "too many hex fields to fit an embedded IPv4 at the end of the address");
            bytes.put(dotted());
        } else {
            bytes.putShort((short) HexFormat.fromHexDigits(text, at, after));
            at = after;
        }
    }

    private void colons() {
        require(sees(':'), "unexpected character, want colon");
        require(at < end - 1, "colon must be followed by more characters");
        at++;
        if (sees(':')) {
            require(gap < 0, "multiple :: in address");
            gap = bytes.position();
            at++;
        }
    }

    private byte[] withGapFilled() {
        if (bytes.hasRemaining() == (gap < 0)) {
            throw error(
                    gap < 0
                            ? "address string too short"
                            : "the :: must expand to at least one field of zeros");
        }
        byte[] address = new byte[V6_BYTES];
        int head = Math.max(0, gap);
        int tail = bytes.position() - head;
        bytes.rewind().get(address, 0, head).get(address, V6_BYTES - tail, tail);
        return address;
    }

    private boolean sees(char c) {
        return text.charAt(at) == c;
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw error(problem + " (at " + GoQuote.of(text.substring(at, end)) + ")");
        }
    }

    private IllegalArgumentException error(String problem) {
        return new IllegalArgumentException("ParseAddr(" + GoQuote.of(text) + "): " + problem);
    }
}

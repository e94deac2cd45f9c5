package io.jarnetes.etcd.rpc.wire;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The percent-encoding of an error's text in the trailer {@code grpc-message}. */
public final class StatusText {
    private static final int ESCAPE_LENGTH = 3;

    private StatusText() {}

    public static String encode(String text) {
        StringBuilder encoded = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            if (b >= ' ' && b <= '~' && b != '%') {
                encoded.append((char) b);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
            }
        }
        return encoded.toString();
    }

    /** A percent sign without two digits stays as it is, because gRPC forbids failing here. */
    public static String decode(String encoded) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (int at = 0; at < encoded.length(); ) {
            if (isEscape(encoded, at)) {
                text.write(HexFormat.fromHexDigits(encoded, at + 1, at + ESCAPE_LENGTH));
                at += ESCAPE_LENGTH;
            } else {
                text.write(encoded.charAt(at++));
            }
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private static boolean isEscape(String encoded, int at) {
        return encoded.charAt(at) == '%'
                && at + ESCAPE_LENGTH <= encoded.length()
                && HexFormat.isHexDigit(encoded.charAt(at + 1))
                && HexFormat.isHexDigit(encoded.charAt(at + 2));
    }
}

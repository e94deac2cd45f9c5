package io.jarnetes.apiserver.server.authentication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Browsers can't add headers to a WebSocket, so they offer their token as one of its protocols. */
public final class WebSocketTokens {
    public static final String HEADER = "Sec-WebSocket-Protocol";
    private static final String PREFIX = "base64url.bearer.authorization.k8s.io.";

    private WebSocketTokens() {}

    /**
     * The real protocols in the values of {@link #HEADER}. Only these may be echoed or forwarded.
     */
    public static List<String> protocols(List<String> values) {
        return offered(values).filter(each -> !each.startsWith(PREFIX)).toList();
    }

    private static Stream<String> offered(List<String> values) {
        return values.stream().flatMap(value -> Stream.of(value.split(",", -1))).map(String::strip);
    }

    /** Empty if the request has none. */
    static String of(AuthenticationRequest request) throws AuthenticationException {
        if (!request.header("Upgrade").equalsIgnoreCase("websocket")
                || !request.headers()
                        .apply("Connection")
                        .toString()
                        .toLowerCase(Locale.ROOT)
                        .contains("upgrade")) {
            return "";
        }
        List<String> values = request.headers().apply(HEADER);
        List<String> tokens = offered(values).filter(each -> each.startsWith(PREFIX)).toList();
        if (tokens.size() > 1) {
            throw new AuthenticationException(
                    "multiple base64.bearer.authorization tokens specified");
        }
        String token = tokens.isEmpty() ? "" : decode(tokens.getFirst().substring(PREFIX.length()));
        if (!token.isEmpty() && protocols(values).isEmpty()) {
            // The response has to choose a protocol, and must not show the token.
            throw new AuthenticationException("missing additional subprotocol");
        }
        return token;
    }

    private static String decode(String encoded) throws AuthenticationException {
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(UnverifiedToken.bytes(encoded)))
                    .toString();
        } catch (IllegalArgumentException e) {
            throw new AuthenticationException(
                    "invalid base64.bearer.authorization token encoding", e);
        } catch (CharacterCodingException e) {
            throw new AuthenticationException("invalid base64.bearer.authorization token", e);
        }
    }
}

package io.jarnetes.apiserver.server.authentication;

import io.jarnetes.text.Utf8;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;

/**
 * What authenticators see of a request.
 *
 * @param headers all values of a header, by its name in any case; an empty list for none
 * @param headerNames the names of all headers of the request, in lower case
 * @param clientCertificates the chain that the client sent in the handshake, leaf first, not yet
 *     verified; empty without one
 * @param audiences audiences that a token must be meant for; empty for those of the apiserver
 * @param path of the request; some may be open to everybody
 */
public record AuthenticationRequest(
        Function<String, List<String>> headers,
        List<String> headerNames,
        List<X509Certificate> clientCertificates,
        List<String> audiences,
        String path) {

    public AuthenticationRequest {
        headerNames = List.copyOf(headerNames);
        clientCertificates = List.copyOf(clientCertificates);
        audiences = List.copyOf(audiences);
    }

    /** The first value of a header, or an empty text. */
    public String header(String name) {
        List<String> values = headers.apply(name);
        return values.isEmpty() ? "" : values.getFirst();
    }

    /** The bearer token of the Authorization header, or an empty text. */
    public String bearerToken() {
        return bearerToken(Utf8.text(header("authorization")));
    }

    /** The bearer token in a value of that header, or an empty text. */
    public static String bearerToken(String authorization) {
        String value = authorization.strip();
        int space = value.indexOf(' ');
        if (space < 0 || !value.substring(0, space).equalsIgnoreCase("bearer")) {
            return "";
        }
        // Go splits at each single space, so the token is empty if two spaces come before it.
        return value.substring(space + 1).split(" ", 2)[0];
    }
}

package io.jarnetes.apiserver.server.authentication;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of a request are invalid. The client only sees 401. The message is logged: one
 * error, or several as a list in upstream's form.
 */
public final class AuthenticationException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String[] complaints;

    public AuthenticationException(String message) {
        this(message, new String[] {message});
    }

    public AuthenticationException(String message, Throwable cause) {
        super(message, cause);
        this.complaints = new String[] {message};
    }

    private AuthenticationException(String message, String[] complaints) {
        super(message);
        this.complaints = complaints;
    }

    /**
     * Joins the errors of several authenticators about the same credentials; equal ones are listed
     * once.
     */
    static AuthenticationException of(List<AuthenticationException> all) {
        String[] complaints =
                all.stream()
                        .flatMap(each -> Stream.of(each.complaints))
                        .distinct()
                        .toArray(String[]::new);
        return new AuthenticationException(Aggregate.text(List.of(complaints)), complaints);
    }

    /**
     * The error for a bearer token that no authenticator knows, or that one of them has refused.
     */
    public static AuthenticationException badToken(@Nullable AuthenticationException why) {
        AuthenticationException invalid = new AuthenticationException("invalid bearer token");
        return why == null ? invalid : of(List.of(invalid, why));
    }
}

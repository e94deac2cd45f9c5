package io.jarnetes.apiserver.server.authentication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Bearer tokens, which are tried with several kinds of token authenticator in turn. */
public final class BearerAuthenticator implements Authenticator, TokenAuthenticator {

    private final List<TokenAuthenticator> parts;

    public BearerAuthenticator(List<TokenAuthenticator> parts) {
        this.parts = List.copyOf(parts);
    }

    @Override
    public Optional<Authentication> authenticate(AuthenticationRequest request)
            throws AuthenticationException {
        return require(request.bearerToken(), request);
    }

    /**
     * Like {@link #authenticate(AuthenticationRequest)}, for a token among a WebSocket's protocols.
     */
    public Optional<Authentication> authenticateWebSocket(AuthenticationRequest request)
            throws AuthenticationException {
        return require(WebSocketTokens.of(request), request);
    }

    private Optional<Authentication> require(String token, AuthenticationRequest request)
            throws AuthenticationException {
        if (token.isEmpty()) {
            return Optional.empty();
        }
        Optional<Authentication> found;
        try {
            found = authenticate(token, request.audiences());
        } catch (AuthenticationException e) {
            throw AuthenticationException.badToken(e);
        }
        if (found.isEmpty()) {
            throw AuthenticationException.badToken(null);
        }
        return found;
    }

    @Override
    public Optional<Authentication> authenticate(String token, List<String> audiences)
            throws AuthenticationException {
        if (token.isEmpty()) {
            return Optional.empty();
        }
        List<AuthenticationException> complaints = new ArrayList<>();
        for (TokenAuthenticator part : parts) {
            try {
                Optional<Authentication> found = part.authenticate(token, audiences);
                if (found.isPresent()) {
                    return found;
                }
            } catch (AuthenticationException e) {
                complaints.add(e);
            }
        }
        if (!complaints.isEmpty()) {
            throw AuthenticationException.of(complaints);
        }
        return Optional.empty();
    }
}

package io.jarnetes.apiserver.server.authentication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Several authenticators, one after the other; the first that knows the sender decides. The errors
 * of the others count only if none does. A known sender is in {@code system:authenticated}; an
 * unknown one is anonymous where that is allowed.
 */
public final class UnionAuthenticator implements Authenticator {

    private final List<Authenticator> parts;
    private final Predicate<String> anonymous;

    /**
     * @param anonymous the paths that are open to requests without credentials
     */
    public UnionAuthenticator(List<Authenticator> parts, Predicate<String> anonymous) {
        this.parts = List.copyOf(parts);
        this.anonymous = anonymous;
    }

    @Override
    public Optional<Authentication> authenticate(AuthenticationRequest request)
            throws AuthenticationException {
        List<AuthenticationException> complaints = new ArrayList<>();
        for (Authenticator part : parts) {
            try {
                Optional<Authentication> found = part.authenticate(request);
                if (found.isPresent()) {
                    return found.map(UnionAuthenticator::known);
                }
            } catch (AuthenticationException e) {
                complaints.add(e);
            }
        }
        if (!complaints.isEmpty()) {
            throw AuthenticationException.of(complaints);
        }
        return anonymous.test(request.path())
                ? Optional.of(new Authentication(UserInfo.anonymous()))
                : Optional.empty();
    }

    private static Authentication known(Authentication found) {
        return new Authentication(found.user().authenticated(), found.audiences());
    }
}

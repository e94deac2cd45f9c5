package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Authenticates the tokens of all issuers that are configured now. */
public final class JwtTokens implements TokenAuthenticator, AutoCloseable {

    /** The algorithms with which issuers of {@code --authentication-config} may sign. */
    public static final List<String> ALGORITHMS =
            List.of(
                    "ES256", "ES384", "ES512", "PS256", "PS384", "PS512", "RS256", "RS384",
                    "RS512");

    private final Supplier<AuthenticationFile> file;
    private final List<String> algorithms;
    private final Clock clock;
    private volatile Current current;

    private record Current(AuthenticationFile file, List<JwtAuthenticator> issuers) {}

    /**
     * @param file the current configuration
     */
    public JwtTokens(Supplier<AuthenticationFile> file, List<String> algorithms, Clock clock) {
        this.file = file;
        this.algorithms = List.copyOf(algorithms);
        this.clock = clock;
        this.current = of(file.get());
    }

    private Current of(AuthenticationFile now) {
        return new Current(
                now,
                now.issuers().stream()
                        .map(each -> new JwtAuthenticator(each, algorithms, clock))
                        .toList());
    }

    private List<JwtAuthenticator> issuers() {
        if (current.file != file.get()) {
            synchronized (this) {
                // Read again, or a thread that has waited here would bring an older file back.
                AuthenticationFile now = file.get();
                if (current.file != now) {
                    Current old = current;
                    Current next = of(now);
                    next.issuers.forEach(each -> old.issuers.forEach(each::inherit));
                    current = next;
                    old.issuers.forEach(JwtAuthenticator::close);
                }
            }
        }
        return current.issuers;
    }

    @Override
    public Optional<Authentication> authenticate(String token, List<String> audiences)
            throws AuthenticationException {
        for (JwtAuthenticator issuer : issuers()) {
            Optional<Authentication> found = issuer.authenticate(token);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        current.issuers.forEach(JwtAuthenticator::close);
    }
}

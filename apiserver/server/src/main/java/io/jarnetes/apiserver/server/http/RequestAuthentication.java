package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.AuthenticationRequest;
import io.jarnetes.apiserver.server.authentication.Authenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.base.log.Log;
import java.util.List;
import java.util.Locale;

/** The step of {@code RequestFilters} that finds out who sends a request. */
record RequestAuthentication(Authenticator authenticator, AccessMetrics access, Log log) {

    /** As upstream, gives a client without credentials one request for each HTTP/2 connection. */
    UserInfo identify(ServerExchange exchange, String path) {
        boolean known = false;
        try {
            UserInfo user = authenticate(exchange, path);
            known =
                    !user.name().equals(UserInfo.ANONYMOUS)
                            && !user.inGroup(UserInfo.GROUP_UNAUTHENTICATED);
            return user;
        } finally {
            if (known) {
                exchange.connection().client().markAuthenticated();
            } else {
                exchange.askToReconnect();
            }
        }
    }

    private UserInfo authenticate(ServerExchange exchange, String path) {
        AuthenticationRequest request =
                new AuthenticationRequest(
                        name -> exchange.headers().getAll(name),
                        exchange.headers().names().stream()
                                .map(name -> name.toLowerCase(Locale.ROOT))
                                .toList(),
                        exchange.connection().clientCertificates(),
                        List.of(),
                        path);
        access.presented(request.clientCertificates());
        try {
            Authentication found = authenticator.authenticate(request).orElse(null);
            if (found != null) {
                access.authenticated("success");
                return found.user();
            }
            access.authenticated("failure");
        } catch (AuthenticationException e) {
            access.authenticated("error");
            log.error("Unable to authenticate the request", "err", e.getMessage());
        }
        throw ApiException.unauthorized();
    }
}

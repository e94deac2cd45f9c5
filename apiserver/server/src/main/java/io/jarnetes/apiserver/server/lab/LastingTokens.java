package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.authentication.serviceaccounts.ServiceAccountValidator;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Accepts the tokens of {@link TestOverrides}. Unlike a Pod's token, such a token is bound only to
 * its account's name, because a reset may delete the account and the next test may create it again.
 */
record LastingTokens(TestOverrides overrides, Listers listers) implements TokenAuthenticator {

    @Override
    public Optional<Authentication> authenticate(String token, List<String> audiences) {
        TestOverrides.Name account = overrides.accountOf(token);
        if (account == null) {
            return Optional.empty();
        }
        String uid =
                listers.get("", "serviceaccounts", account.namespace(), account.name())
                        .map(Trees::uid)
                        .orElse("");
        return Optional.of(
                new Authentication(
                        ServiceAccountValidator.user(
                                account.namespace(), account.name(), uid, Map.of())));
    }
}

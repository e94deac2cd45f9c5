package io.jarnetes.controllermanager.bootstrap;

import io.jarnetes.kubemodel.BootstrapToken;
import io.jarnetes.kubemodel.KubeObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Finds bootstrap tokens among Secrets, and says when to look at them again. */
final class Tokens {

    /** A queue can't wait for centuries, and doesn't notice when the wall clock is set. */
    private static final Duration LONGEST_DELAY = Duration.ofHours(1);

    private Tokens() {}

    static Optional<BootstrapToken> of(KubeObject secret) {
        return secret.namespace().equals(BootstrapToken.NAMESPACE)
                ? BootstrapToken.of(secret.tree())
                : Optional.empty();
    }

    /** Empty for a token that never expires. */
    static Optional<Duration> nextCheck(BootstrapToken token, Instant now) {
        return token.expiration()
                .map(time -> Duration.between(now, time))
                .map(left -> left.compareTo(LONGEST_DELAY) < 0 ? left : LONGEST_DELAY);
    }
}

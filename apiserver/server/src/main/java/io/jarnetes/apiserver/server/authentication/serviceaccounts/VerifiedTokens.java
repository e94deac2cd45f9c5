package io.jarnetes.apiserver.server.authentication.serviceaccounts;

import io.jarnetes.base.BargingLock;
import io.jarnetes.text.Digests;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The claims of tokens whose signature was verified a moment ago. A signature is expensive to
 * check, and a controller sends the same token with every request. Only the signature is
 * remembered: whether the token has expired and whether its account still exists is checked each
 * time. Thread-safe.
 */
final class VerifiedTokens {

    /** Upstream remembers a token for as long. */
    private static final long LIFE_NANOS = Duration.ofSeconds(10).toNanos();

    private static final int MOST = 4096;

    /** The claims, and when the signature was checked. */
    private record Verified(JsonNode claims, long atNanos) {}

    private final LongSupplier nanoTime;
    private final BargingLock lock = new BargingLock();

    /**
     * In the order in which they were checked. The keys are digests, because tokens are secrets.
     */
    private final Map<String, Verified> tokens = new LinkedHashMap<>();

    VerifiedTokens(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * @return the claims, which must not be changed; null if the signature has to be verified
     */
    @Nullable JsonNode claims(String token) {
        String digest = Digests.sha256Hex(token);
        Verified verified =
                lock.<@Nullable Verified>get(() -> {
                    forgetOld();
                    return tokens.get(digest);
                });
        return verified == null ? null : verified.claims();
    }

    void add(String token, JsonNode claims) {
        String digest = Digests.sha256Hex(token);
        lock.run(() -> {
            forgetOld();
            tokens.remove(digest);
            tokens.put(digest, new Verified(claims, nanoTime.getAsLong()));
        });
    }

    private void forgetOld() {
        long now = nanoTime.getAsLong();
        var oldest = tokens.values().iterator();
        while (oldest.hasNext()
                && (now - oldest.next().atNanos() >= LIFE_NANOS || tokens.size() > MOST)) {
            oldest.remove();
        }
    }
}

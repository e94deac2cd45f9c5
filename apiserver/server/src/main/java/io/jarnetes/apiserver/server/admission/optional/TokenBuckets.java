package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.text.Digests;
import java.util.LinkedHashMap;

/** A token bucket for each of the most recently used keys. A new bucket is full. */
final class TokenBuckets {

    private static final double NANOS_PER_SECOND = 1e9;

    private record Level(double tokens, long nanos) {}

    private final long perSecond;
    private final long burst;
    private final long maxKeys;
    private final LinkedHashMap<String, Level> levels = new LinkedHashMap<>();

    TokenBuckets(long perSecond, long burst, long maxKeys) {
        this.perSecond = perSecond;
        this.burst = burst;
        this.maxKeys = maxKeys;
    }

    /** Takes a token if there is one. */
    synchronized boolean take(String key, long nanos) {
        // Clients choose the keys, and may make them long.
        String digest = Digests.sha256Hex(key);
        Level last = levels.getOrDefault(digest, new Level((double) burst, nanos));
        double tokens =
                Math.min(
                        (double) burst,
                        last.tokens
                                + Math.max(0, nanos - last.nanos) / NANOS_PER_SECOND * perSecond);
        levels.putLast(digest, new Level(tokens >= 1 ? tokens - 1 : tokens, nanos));
        if (levels.size() > maxKeys) {
            levels.pollFirstEntry();
        }
        return tokens >= 1;
    }
}

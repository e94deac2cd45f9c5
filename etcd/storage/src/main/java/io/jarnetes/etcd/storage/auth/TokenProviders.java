package io.jarnetes.etcd.storage.auth;

import io.jarnetes.text.GoDuration;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The token providers that {@code --auth-token} can name. */
public final class TokenProviders {
    private static final long DEFAULT_JWT_TTL_MILLIS = TimeUnit.MINUTES.toMillis(5);
    private static final long DEFAULT_SIMPLE_TTL_SECONDS = 300;

    private TokenProviders() {}

    /**
     * The provider for a value of {@code --auth-token}: {@code simple}, or {@code
     * jwt,pub-key=…,priv-key=…,sign-method=…,ttl=…}. An empty value means no tokens.
     *
     * @param simpleTtlSeconds how long an unused simple token lives; 0 or less for 300
     * @param random the source of simple tokens, which must be a secure one outside of tests
     * @param nanoTime a clock like {@link System#nanoTime}, for how long a simple token is unused
     * @param epochMillis a clock like {@link System#currentTimeMillis}, for the dates in a JWT
     * @throws AuthException {@code INVALID_AUTH_OPTS} or another code for wrong options
     */
    public static TokenProvider parse(
            String option,
            long simpleTtlSeconds,
            RandomGenerator random,
            LongSupplier nanoTime,
            LongSupplier epochMillis) {
        String[] parts = option.split(",", -1);
        Map<String, String> options = options(parts);
        return switch (parts[0]) {
            case "simple" -> {
                long ttl = simpleTtlSeconds <= 0 ? DEFAULT_SIMPLE_TTL_SECONDS : simpleTtlSeconds;
                yield new SimpleTokens(TimeUnit.SECONDS.toNanos(ttl), random, nanoTime);
            }
            case "jwt" -> jwt(options, epochMillis);
            case "" -> new NoTokens();
            default -> throw new AuthException(AuthException.Code.INVALID_AUTH_OPTS);
        };
    }

    private static Map<String, String> options(String[] parts) {
        Map<String, String> options = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            String[] pair = parts[i].split("=", -1);
            if (pair.length != 2 || options.put(pair[0], pair[1]) != null) {
                throw new AuthException(AuthException.Code.INVALID_AUTH_OPTS);
            }
        }
        return options;
    }

    private static TokenProvider jwt(Map<String, String> options, LongSupplier epochMillis) {
        String ttl = options.getOrDefault("ttl", "");
        byte[] publicKey;
        byte[] privateKey;
        try {
            publicKey = file(options.get("pub-key"));
            privateKey = file(options.get("priv-key"));
        } catch (IOException e) {
            throw new AuthException(AuthException.Code.INVALID_AUTH_OPTS);
        }
        JwtKeys keys;
        try {
            keys = JwtKeys.of(options.getOrDefault("sign-method", ""), privateKey, publicKey);
        } catch (AuthException e) {
            // Upstream reports any wrong signing method with this general error.
            throw e.code() == AuthException.Code.INVALID_AUTH_METHOD
                    ? new AuthException(AuthException.Code.INVALID_AUTH_OPTS)
                    : e;
        }
        return new JwtTokens(
                keys, ttl.isEmpty() ? DEFAULT_JWT_TTL_MILLIS : millis(ttl), epochMillis);
    }

    private static byte @Nullable [] file(@Nullable String name) throws IOException {
        return name == null || name.isEmpty() ? null : SavedText.bytes(Path.of(name));
    }

    /** Parses a duration in Go's notation, such as 10m, 1h30m or 1.5s, into milliseconds. */
    private static long millis(String text) {
        try {
            return GoDuration.parse(text).toMillis();
        } catch (IllegalArgumentException e) {
            throw new AuthException(AuthException.Code.INVALID_AUTH_OPTS);
        }
    }
}

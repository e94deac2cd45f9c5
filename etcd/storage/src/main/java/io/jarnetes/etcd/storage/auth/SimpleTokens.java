package io.jarnetes.etcd.storage.auth;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Tokens of 16 random letters and an index. Every member remembers them and, by its own clock,
 * drops those that weren't used for a while.
 *
 * <p>The index is that of the entry before the login, because that is the last one that upstream's
 * members have noted when they apply a login.
 */
final class SimpleTokens implements TokenProvider {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final int PREFIX_LENGTH = 16;

    private record Login(String username, long expiresNanos) {}

    private final long ttlNanos;
    private final RandomGenerator random;
    private final LongSupplier nanoTime;
    private final Map<String, Login> logins = new HashMap<>();
    private boolean enabled;

    SimpleTokens(long ttlNanos, RandomGenerator random, LongSupplier nanoTime) {
        this.ttlNanos = ttlNanos;
        this.random = random;
        this.nanoTime = nanoTime;
    }

    @Override
    public synchronized void enable() {
        enabled = true;
    }

    @Override
    public synchronized void disable() {
        enabled = false;
        logins.clear();
    }

    @Override
    public synchronized String tokenPrefix() {
        StringBuilder prefix = new StringBuilder(PREFIX_LENGTH);
        for (int i = 0; i < PREFIX_LENGTH; i++) {
            prefix.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return prefix.toString();
    }

    @Override
    public synchronized String assign(
            String prefix, long applyIndex, String username, long authRevision) {
        String token = prefix + "." + Long.toUnsignedString(applyIndex - 1);
        if (enabled) {
            long now = nanoTime.getAsLong();
            logins.values().removeIf(login -> login.expiresNanos() - now < 0);
            logins.put(token, new Login(username, now + ttlNanos));
        }
        return token;
    }

    @Override
    public synchronized @Nullable AuthInfo info(String token, long authRevision) {
        Login login = logins.get(token);
        long now = nanoTime.getAsLong();
        if (login == null || login.expiresNanos() - now < 0) {
            logins.remove(token);
            return null;
        }
        logins.put(token, new Login(login.username(), now + ttlNanos));
        return new AuthInfo(login.username(), authRevision);
    }

    @Override
    public long requiredIndex(String token) {
        int dot = token.indexOf('.');
        try {
            return dot < 0 ? 0 : Long.parseUnsignedLong(token.substring(dot + 1)) + 1;
        } catch (NumberFormatException e) {
            // Not one of our tokens; info will refuse it.
            return 0;
        }
    }

    @Override
    public synchronized void invalidateUser(String username) {
        logins.values().removeIf(login -> login.username().equals(username));
    }
}

package io.jarnetes.etcd.storage.auth;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/** Passwords as bcrypt hashes, {@code $2a$} as Go writes them. */
public final class Passwords {
    private static final int MIN_COST = 4;
    private static final int MAX_COST = 31;
    private static final int DEFAULT_COST = 10;
    private static final int MAX_PASSWORD_BYTES = 72;

    private final int cost;

    /**
     * @param cost the cost of a hash; an invalid one is replaced by bcrypt's default
     */
    public Passwords(int cost) {
        this.cost = cost < MIN_COST || cost > MAX_COST ? DEFAULT_COST : cost;
    }

    /** Hashes and checks a password at the lowest cost, which runs the same code as any other. */
    static void warmUp() {
        Passwords cheap = new Passwords(MIN_COST);
        cheap.matches("warm-up", cheap.bcrypt("warm-up"));
    }

    /** Base64 of the hash. */
    String hash(String password) {
        return Base64.getEncoder().encodeToString(bcrypt(password));
    }

    /**
     * The hash in its text form.
     *
     * @throws IllegalArgumentException for a password of more than 72 bytes
     */
    public byte[] bcrypt(String password) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_PASSWORD_BYTES) {
            throw new IllegalArgumentException("bcrypt: password length exceeds 72 bytes");
        }
        return BCrypt.with(BCrypt.Version.VERSION_2A).hash(cost, bytes);
    }

    /**
     * The hash to store: the replicated one, or that of a password that 3.4 and older replicated in
     * clear.
     *
     * @throws AuthException {@code NO_PASSWORD_USER} if the hash isn't base64, like upstream
     */
    byte[] stored(String password, String hashedPassword) {
        if (!password.isEmpty() && hashedPassword.isEmpty()) {
            return bcrypt(password);
        }
        try {
            return Base64.getDecoder().decode(hashedPassword);
        } catch (IllegalArgumentException e) {
            throw new AuthException(AuthException.Code.NO_PASSWORD_USER);
        }
    }

    /** Whether the password belongs to this hash. */
    public boolean matches(String password, byte[] hash) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_PASSWORD_BYTES) {
            // bcrypt uses only the first 72 bytes, and Go's implementation ignores the rest here.
            bytes = Arrays.copyOf(bytes, MAX_PASSWORD_BYTES);
        }
        return BCrypt.verifyer(
                        BCrypt.Version.VERSION_2A,
                        LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2A))
                .verify(bytes, hash)
                .verified;
    }
}

package io.jarnetes.launcher.up;

import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.Profiles;
import java.security.KeyPair;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Gives the administrator an RSA key, which older Java clients need. Generating it takes longer
 * than all other keys together, so a new control plane starts with an elliptic-curve key.
 */
public final class AdministratorKey implements AutoCloseable {

    private final Credentials credentials;
    private @Nullable CompletableFuture<Void> replaced;
    private boolean closed;

    public AdministratorKey(Credentials credentials) {
        this.credentials = credentials;
    }

    /**
     * Starts the replacement in the background, once. The result completes normally even if that
     * fails, because most clients can use the first key.
     */
    public synchronized CompletableFuture<Void> replace() {
        if (replaced == null) {
            replaced =
                    CompletableFuture.runAsync(
                                    this::renew,
                                    task ->
                                            Thread.ofPlatform()
                                                    .daemon()
                                                    .name("admin-key")
                                                    .start(task))
                            .exceptionally(failure -> null);
        }
        return replaced;
    }

    private void renew() {
        if (!credentials.pki().suitsEveryClient(Profiles.admin())) {
            write(Algorithm.RSA_2048.generate());
        }
    }

    private synchronized void write(KeyPair keys) {
        // Don't overwrite damaged files: `status` should report them as they are.
        if (!closed && !credentials.hasFaults()) {
            credentials.pki().replaceKeys(Profiles.admin(), credentials.pkiOptions(), keys);
        }
    }

    /** Prevents further writes. It doesn't wait for a key, which the next start will then make. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}

package io.jarnetes.launcher.up;

import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.Profiles;
import java.security.KeyPair;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Gives the administrator an RSA key, which older Java clients need. Generating it takes longer
 * than all other keys together, so a new control plane starts with an elliptic-curve key.
 */
final class AdministratorKey implements AutoCloseable {

    private final Credentials credentials;
    private final FutureTask<KeyPair> keys = new FutureTask<>(Algorithm.RSA_2048::generate);
    private boolean done;

    AdministratorKey(Credentials credentials) {
        this.credentials = credentials;
    }

    /** Generates the key in the background, so that {@link #replace} needn't wait for it. */
    void prepare() {
        Thread.ofPlatform().daemon().name("admin-key").start(keys);
    }

    /**
     * Replaces the first key, once. Damaged files stay as they are, for {@code status} to report.
     */
    synchronized void replace() {
        try {
            if (!done
                    && !credentials.pki().suitsEveryClient(Profiles.admin())
                    && !credentials.hasFaults()) {
                // This does nothing if another thread has begun.
                keys.run();
                credentials
                        .pki()
                        .replaceKeys(Profiles.admin(), credentials.pkiOptions(), keys.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | RuntimeException e) {
            // Most clients can use the first key, and the next start tries again.
        }
        done = true;
    }

    /** Prevents further writes. */
    @Override
    public synchronized void close() {
        done = true;
    }
}

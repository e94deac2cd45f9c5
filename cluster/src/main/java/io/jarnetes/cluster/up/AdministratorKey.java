package io.jarnetes.cluster.up;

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
    private volatile boolean done;

    AdministratorKey(Credentials credentials) {
        this.credentials = credentials;
    }

    /** Generates the key in the background, so that {@link #replace} needn't wait for it. */
    void prepare() {
        Thread.ofPlatform().daemon().name("admin-key").start(keys);
    }

    /** Replaces the first key, once. */
    void replace() {
        try {
            if (!done && !credentials.pki().suitsEveryClient(Profiles.admin())) {
                // This does nothing if another thread has begun.
                keys.run();
                write(keys.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | RuntimeException e) {
            // Most clients can use the first key, and the next start tries again.
        }
        // The lock waits for another thread that is still writing.
        close();
    }

    private synchronized void write(KeyPair pair) {
        // Don't overwrite damaged files: `status` should report them as they are.
        if (!done && !credentials.hasFaults()) {
            credentials.pki().replaceKeys(Profiles.admin(), credentials.pkiOptions(), pair);
        }
        done = true;
    }

    /** Prevents further writes. It doesn't wait for a key, which the next start will then make. */
    @Override
    public synchronized void close() {
        done = true;
    }
}

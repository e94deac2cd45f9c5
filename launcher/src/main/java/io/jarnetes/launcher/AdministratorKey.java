package io.jarnetes.launcher;

import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.Profiles;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Gives the administrator an RSA key, which older Java clients need. Generating it takes longer
 * than all other keys together, so a new control plane starts with an elliptic-curve key.
 */
final class AdministratorKey implements AutoCloseable {

    private final Credentials credentials;
    private @Nullable CompletableFuture<Void> replaced;

    AdministratorKey(Credentials credentials) {
        this.credentials = credentials;
    }

    /**
     * Starts the replacement in the background, once. The result completes normally even if that
     * fails, because most clients can use the first key.
     */
    synchronized CompletableFuture<Void> replace() {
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
        PkiDirectory pki = credentials.pki();
        if (!pki.suitsEveryClient(Profiles.admin())) {
            pki.renew(credentials.pkiOptions(), List.of(Profiles.admin()), false);
            credentials.writeRemoteKubeconfig();
        }
    }

    /** Waits for a running replacement, and prevents later ones from writing to the directory. */
    @Override
    public synchronized void close() {
        if (replaced == null) {
            replaced = CompletableFuture.completedFuture(null);
        }
        replaced.join();
    }
}

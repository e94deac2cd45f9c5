package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubeclient.ApiException;
import org.jspecify.annotations.Nullable;

/** The steps of a reconcile that must all be tried, even if an earlier one fails. */
public final class Attempts {
    private @Nullable ApiException failure;

    /** Runs a step, and keeps its failure for {@link #finish}. */
    public void run(Runnable step) {
        try {
            step.run();
        } catch (ApiException e) {
            if (failure == null) {
                failure = e;
            }
        }
    }

    /** Whether the server is full, so that further creations would be refused too. */
    public boolean forbiddenForNow() {
        return failure != null && failure.forbiddenForNow();
    }

    /**
     * @throws ApiException the first failure, so that the key is tried again
     */
    public void finish() {
        if (failure != null) {
            throw failure;
        }
    }
}

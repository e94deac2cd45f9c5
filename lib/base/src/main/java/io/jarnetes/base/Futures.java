package io.jarnetes.base;

import java.util.concurrent.CompletionException;

/** Reads the failures of futures. */
public final class Futures {
    private Futures() {}

    /** The failure itself, without the wrappers that the stages of a future put around it. */
    public static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}

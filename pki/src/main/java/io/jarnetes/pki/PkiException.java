package io.jarnetes.pki;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** A certificate, key or directory that can't be made or read; the message says what to do. */
public final class PkiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private boolean expiry;

    public PkiException(String message) {
        super(message);
    }

    public PkiException(String message, Throwable cause) {
        super(message, cause);
    }

    static PkiException expired(String name, Instant until) {
        PkiException error = new PkiException(name + " expired on " + until);
        error.expiry = true;
        return error;
    }

    boolean isExpiry() {
        return expiry;
    }

    /** Returns the result of reading a file; empty if the file is missing or damaged. */
    static <T> Optional<T> attempt(Supplier<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (PkiException e) {
            return Optional.empty();
        }
    }

    /** Runs a check and returns its error; empty if it passes. */
    static Optional<PkiException> thrownBy(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (PkiException e) {
            return Optional.of(e);
        }
    }
}

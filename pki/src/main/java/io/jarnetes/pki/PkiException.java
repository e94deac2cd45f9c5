package io.jarnetes.pki;

import java.util.Optional;
import java.util.function.Supplier;

/** A certificate, key or directory that can't be made or read; the message says what to do. */
public final class PkiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public PkiException(String message) {
        super(message);
    }

    public PkiException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the result of reading a file; empty if the file is missing or damaged. */
    static <T> Optional<T> attempt(Supplier<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (PkiException e) {
            return Optional.empty();
        }
    }

    /** Runs a check and returns its error message; empty if it passes. */
    static Optional<String> messageOf(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (PkiException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}

package io.jarnetes.etcd.server.config;

import io.jarnetes.base.Failure;
import org.jspecify.annotations.Nullable;

/** A member can't start. The message says what was found and what to do. */
public final class BootException extends RuntimeException implements Failure.Source {
    private static final long serialVersionUID = 1;

    private @Nullable Failure failure;

    public BootException(String message) {
        super(message);
    }

    public BootException(String message, Throwable cause) {
        super(message, cause);
    }

    /** For an error in the member's data or cluster, as opposed to its configuration. */
    public BootException(Failure.Kind kind, String cause, String cure) {
        this(new Failure(kind, "", cause, cure), null);
    }

    public BootException(Failure failure, @Nullable Throwable cause) {
        super(failure.text(), cause);
        this.failure = failure;
    }

    @Override
    public @Nullable Failure failure() {
        return failure;
    }
}

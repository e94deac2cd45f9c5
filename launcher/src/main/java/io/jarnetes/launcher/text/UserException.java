package io.jarnetes.launcher.text;

import io.jarnetes.base.Failure;
import org.jspecify.annotations.Nullable;

/** An error that the caller can correct; the message is one sentence that says how. */
public final class UserException extends RuntimeException implements Failure.Source {

    private static final long serialVersionUID = 1L;

    private @Nullable Failure failure;

    public UserException(String message) {
        super(message);
    }

    public UserException(String message, Throwable cause) {
        super(message, cause);
    }

    public UserException(Failure failure) {
        super(failure.text());
        this.failure = failure;
    }

    @Override
    public @Nullable Failure failure() {
        return failure;
    }
}

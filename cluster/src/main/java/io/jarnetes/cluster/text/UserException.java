package io.jarnetes.cluster.text;

import io.jarnetes.base.Failure;
import io.jarnetes.base.output.Sentence;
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

    /** Says what has failed, such as "a log can't be written", and after a colon why. */
    public static UserException because(String what, Throwable cause) {
        return new UserException(what + ": " + Sentence.of(cause), cause);
    }

    @Override
    public @Nullable Failure failure() {
        return failure;
    }
}

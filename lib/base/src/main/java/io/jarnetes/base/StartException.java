package io.jarnetes.base;

import java.io.IOException;

/** A program can't start, for a reason that the cause's type doesn't show. */
public final class StartException extends IOException implements Failure.Source {
    private static final long serialVersionUID = 1L;

    private final Failure failure;

    public StartException(Failure failure, Throwable cause) {
        super(failure.text(), cause);
        this.failure = failure;
    }

    @Override
    public Failure failure() {
        return failure;
    }
}

package io.jarnetes.base.log;

import java.io.EOFException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;

/**
 * The text of a failure for people, without the names of Java's classes where there is any other.
 */
public final class Failures {
    private Failures() {}

    /** The failure without wrappers whose message only repeats their cause's class and message. */
    public static Throwable unwrapped(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause != null && cause.toString().equals(failure.getMessage())
                ? unwrapped(cause)
                : failure;
    }

    public static String text(Throwable failure) {
        Throwable cause = unwrapped(failure);
        String text = cause.getMessage();
        if (text != null && !text.isEmpty()) {
            return text;
        }
        return switch (cause) {
            case TimeoutException _ -> "context deadline exceeded";
            case CancellationException _ -> "context canceled";
            case ClosedChannelException _, EOFException _ -> "EOF";
            default -> cause.getClass().getSimpleName();
        };
    }
}

package io.jarnetes.base.output;

import io.jarnetes.base.Invocation;
import io.jarnetes.os.Platform;

/** The terminal that a command prints to, if there is one. */
public final class Terminal {

    private static final int UNLIMITED = Integer.MAX_VALUE;

    private Terminal() {}

    /**
     * The width of the terminal in columns; unlimited for a pipe or a file, which get whole lines.
     */
    public static int width(Invocation invocation) {
        if (invocation.out() != System.out) {
            return UNLIMITED;
        }
        return Platform.current().terminalColumns().orElse(UNLIMITED);
    }

    /**
     * Whether text may be highlighted: only on a terminal, and only if the user hasn't disabled it.
     */
    public static boolean highlights(Invocation invocation) {
        return invocation.env().getOrDefault("NO_COLOR", "").isEmpty()
                && !invocation.env().getOrDefault("TERM", "dumb").equals("dumb")
                && isInteractive(invocation);
    }

    /** Whether a person reads the output, and not a pipe or a file. */
    public static boolean isInteractive(Invocation invocation) {
        return invocation.out() == System.out
                && System.console() != null
                && System.console().isTerminal();
    }
}

package io.jarnetes.launcher.text;

import io.jarnetes.base.Invocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** The terminal that a command prints to, if there is one. */
public final class Terminal {

    private static final int UNLIMITED = Integer.MAX_VALUE;
    private static final int PATIENCE_SECONDS = 2;

    /** If standard output is a terminal, prints its size to standard error. */
    private static final String SIZE = "test -t 1 && stty size <&1 >&2";

    private Terminal() {}

    /**
     * The width of the terminal in columns; unlimited for a pipe or a file, which get whole lines.
     */
    public static int width(Invocation invocation) {
        if (invocation.out() != System.out) {
            return UNLIMITED;
        }
        try {
            Process process =
                    new ProcessBuilder("sh", "-c", SIZE)
                            .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                            .start();
            String size =
                    new String(process.getErrorStream().readAllBytes(), StandardCharsets.US_ASCII);
            process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
            return columns(size);
        } catch (IOException e) {
            return UNLIMITED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return UNLIMITED;
        }
    }

    /**
     * @param size rows and columns, as stty prints them
     */
    public static int columns(String size) {
        String[] numbers = size.strip().split(" ");
        boolean known = numbers.length == 2 && numbers[1].matches("[1-9][0-9]{0,5}");
        return known ? Integer.parseInt(numbers[1]) : UNLIMITED;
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

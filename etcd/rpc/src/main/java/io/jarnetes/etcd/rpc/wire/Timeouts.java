package io.jarnetes.etcd.rpc.wire;

import java.net.HttpURLConnection;
import java.util.concurrent.TimeUnit;

/** The header {@code grpc-timeout}. Times are in nanoseconds. */
public final class Timeouts {
    public static final String HEADER = "grpc-timeout";

    /** The time-out of a call that has none. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_TIMEOUT_DIGITS = 8;
    private static final long MAX_TIMEOUT = 99_999_999;

    private Timeouts() {}

    /** The text is Go's, because kube-apiserver passes it on to its clients. */
    public static Refusal exceeded() {
        return new Refusal(Code.DEADLINE_EXCEEDED, "context deadline exceeded");
    }

    /** Rounds up, so that the server doesn't give up before we do. */
    static String format(long nanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(Math.max(0, nanos)) + 1;
        return millis <= MAX_TIMEOUT
                ? millis + "m"
                : Math.min(MAX_TIMEOUT, TimeUnit.NANOSECONDS.toSeconds(nanos) + 1) + "S";
    }

    /** How long the client waits for the call, or {@link #NEVER}. */
    public static long parse(String timeout) throws Refusal {
        if (timeout.isEmpty()) {
            return NEVER;
        }
        int digits = timeout.length() - 1;
        if (digits == 0 || digits > MAX_TIMEOUT_DIGITS || timeout.charAt(0) == '+') {
            throw malformed(timeout);
        }
        TimeUnit unit =
                switch (timeout.charAt(digits)) {
                    case 'H' -> TimeUnit.HOURS;
                    case 'M' -> TimeUnit.MINUTES;
                    case 'S' -> TimeUnit.SECONDS;
                    case 'm' -> TimeUnit.MILLISECONDS;
                    case 'u' -> TimeUnit.MICROSECONDS;
                    case 'n' -> TimeUnit.NANOSECONDS;
                    default -> throw malformed(timeout);
                };
        try {
            return unit.toNanos(Integer.parseUnsignedInt(timeout, 0, digits, 10));
        } catch (NumberFormatException e) {
            throw malformed(timeout);
        }
    }

    private static Refusal malformed(String timeout) {
        return new Refusal(
                Code.INTERNAL,
                "malformed grpc-timeout: \"" + timeout + "\"",
                HttpURLConnection.HTTP_BAD_REQUEST);
    }
}

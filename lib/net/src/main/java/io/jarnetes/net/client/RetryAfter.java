package io.jarnetes.net.client;

/** When client-go repeats a request, of any method, because the server asks for that. */
public final class RetryAfter {
    /** Stands for a header that is missing or isn't a number. client-go reads no dates. */
    public static final int NONE = -1;

    /** Not counting the first request. */
    public static final int MAX_REPEATS = 10;

    private RetryAfter() {}

    /** The seconds in the value of a Retry-After header, or {@link #NONE}. */
    public static int seconds(String header) {
        return !header.isEmpty() && header.matches("[+-]?\\d{1,18}")
                ? Math.clamp(Long.parseLong(header), 0, Integer.MAX_VALUE)
                : NONE;
    }

    /** Whether a response with this status and these {@link #seconds} asks for a repeat. */
    public static boolean asked(int status, int seconds) {
        return seconds != NONE && (status == 429 || status >= 500);
    }
}

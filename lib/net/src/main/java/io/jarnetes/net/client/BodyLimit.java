package io.jarnetes.net.client;

/**
 * How much of a response's body is read into memory.
 *
 * @param whenLarge runs before more than {@code smallBytes} are read; it may wait, or throw
 */
public record BodyLimit(int smallBytes, Runnable whenLarge, int maxBytes) {

    public static BodyLimit of(int maxBytes) {
        return new BodyLimit(maxBytes, () -> {}, maxBytes);
    }
}

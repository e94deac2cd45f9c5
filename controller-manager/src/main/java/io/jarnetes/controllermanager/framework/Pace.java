package io.jarnetes.controllermanager.framework;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How long to collect changes before a key is reconciled again. A controller that reads all pods
 * whenever one of them changes does work that grows with the square of their number. With a pause
 * that grows with their number, the work grows only linearly. There is no pause for a few pods.
 */
public final class Pace {

    private static final int FEW = 50;
    private static final Duration FOR_EACH = Duration.ofNanos(200_000);

    /**
     * Beyond this pause, it grows twenty times more slowly, so that large sets still make progress.
     */
    private static final Duration LONG = Duration.ofMillis(500);

    private final Map<String, Integer> sizes = new ConcurrentHashMap<>();

    /**
     * @param size how many objects were read for the key
     */
    public void read(String key, int size) {
        if (size > FEW) {
            sizes.put(key, size);
        } else {
            sizes.remove(key);
        }
    }

    public Duration pause(String key) {
        Duration pause = FOR_EACH.multipliedBy(sizes.getOrDefault(key, 0));
        return pause.compareTo(LONG) < 0 ? pause : LONG.plus(pause.minus(LONG).dividedBy(20));
    }
}

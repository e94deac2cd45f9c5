package io.jarnetes.launcher.cluster;

import io.jarnetes.launcher.ComponentStatus.State;
import java.util.List;
import java.util.Locale;

/**
 * Decides what becomes of a component that has ended by itself. Our programs have upstream's exit
 * statuses, which don't tell causes apart, so this goes by their messages.
 */
final class RestartPolicy {

    private static final String REMOVED = "permanently removed from the cluster";

    /** A disk that takes no writes, and damaged data. */
    private static final List<String> PERMANENT =
            List.of(
                    "no space left on device",
                    "disk quota exceeded",
                    "read-only file system",
                    "corrupt at offset",
                    "the database ends at entry",
                    "has no readable metadata record");

    /** The component had accepted its flags, files and ports, and failed later. */
    private static final List<String> AFTER_ITS_START =
            List.of("leaderelection lost", "a fatal error", "does not answer");

    private RestartPolicy() {}

    /**
     * @param reason the component's last words
     * @param wasReady whether the control plane has been ready, which proves that flags, files and
     *     ports are right. Until then, a component that refuses to start would refuse again
     */
    static State next(String reason, boolean wasReady) {
        String text = reason.toLowerCase(Locale.ROOT);
        if (text.contains(REMOVED)) {
            return State.REMOVED;
        }
        if (PERMANENT.stream().anyMatch(text::contains)) {
            return State.FAILED;
        }
        return wasReady || AFTER_ITS_START.stream().anyMatch(text::contains)
                ? State.WAITING
                : State.FAILED;
    }
}

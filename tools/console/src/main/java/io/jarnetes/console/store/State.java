package io.jarnetes.console.store;

import org.jspecify.annotations.Nullable;

/**
 * How the store is doing.
 *
 * @param status loading, ok, no-quorum or unreachable
 * @param compacted 0 if it never was
 * @param oldest the first revision that can be read
 * @param epoch changes when everything was loaded anew
 * @param caughtUp whether the writes from before the loading have been read
 */
public record State(
        String status,
        @Nullable String message,
        long revision,
        long compacted,
        long oldest,
        int keys,
        long epoch,
        boolean caughtUp) {}

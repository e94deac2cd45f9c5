package io.jarnetes.apiserver.server.registry;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * {@code metav1.ListOptions}, parsed as far as the query allows; empty strings if not given.
 *
 * @param limit 0 for no limit
 * @param sendInitialEvents null when not given
 * @param timeout of a watch; null when not given
 */
public record ListOptions(
        String labelSelector,
        String fieldSelector,
        String resourceVersion,
        String resourceVersionMatch,
        long limit,
        String continueToken,
        boolean allowWatchBookmarks,
        @Nullable Boolean sendInitialEvents,
        @Nullable Duration timeout) {

    /** Lists everything in its current state. */
    public static final ListOptions ALL = new ListOptions("", "", "", "", 0, "", false, null, null);

    /** Everything that the cache has now, which may be behind etcd. */
    public static final ListOptions CACHED =
            new ListOptions("", "", "0", "", 0, "", false, null, null);
}

package io.jarnetes.inspect.writes;

import org.jspecify.annotations.Nullable;

/** What an API server in the same process has seen of the requests behind its writes. */
@FunctionalInterface
public interface Requests {
    /** For a cluster of which only etcd can be seen. */
    Requests NONE = _ -> null;

    /** The authenticated user's name and the User-Agent header; either may be empty. */
    record Request(String user, String userAgent) {}

    /** The request that made this revision, or null if it wasn't seen. Must not block. */
    @Nullable Request at(long revision);
}
